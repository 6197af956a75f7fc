#!/bin/sh
# smtp.sh FILE: serves one SMTP session on standard input and output, and appends its recipients and messages to FILE.
reply() { printf '%s\r\n' "$1"; }
last=$(printf '.\r')
reply '220 localhost'
while read -r line; do
  case $line in
  RCPT*) printf '%s\n' "$line" >>"$1" ;;
  DATA*)
    reply '354 go ahead'
    while IFS= read -r line && [ "$line" != "$last" ]; do printf '%s\n' "$line"; done >>"$1"
    ;;
  QUIT*) reply '221 bye' && exit ;;
  esac
  reply '250 ok'
done
