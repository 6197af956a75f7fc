#!/bin/bash
# hosts.sh up COUNT PORT... | down: makes network namespaces intarsia1, intarsia2, ... in which services of this machine are reached as in
# itself: each PORT of 127.0.0.1 leads to the same port outside. Needs root, ip (iproute2) and socat.
set -eu
place=/run/intarsia-hosts

case ${1:-} in
up)
  count=$2
  shift 2
  mkdir -p "$place"
  for port in "$@"; do
    setsid socat "UNIX-LISTEN:$place/$port,fork" "TCP:127.0.0.1:$port" >/dev/null 2>&1 &
    echo $! >>"$place/pids"
  done
  for host in $(seq "$count"); do
    ip netns add "intarsia$host"
    ip -n "intarsia$host" link set lo up
    for port in "$@"; do
      setsid ip netns exec "intarsia$host" \
        socat "TCP-LISTEN:$port,bind=127.0.0.1,reuseaddr,fork" "UNIX-CONNECT:$place/$port" >/dev/null 2>&1 &
      echo $! >>"$place/pids"
    done
  done
  ;;
down)
  while read -r pid; do
    kill -- "-$pid" 2>/dev/null || :
  done <"$place/pids"
  ip netns list | sed -n 's/^\(intarsia[0-9]*\).*/\1/p' | xargs -r -n 1 ip netns del
  rm -r "$place"
  ;;
*)
  sed -n '2,3s/^# //p' "$0" >&2
  exit 2
  ;;
esac
