#!/bin/sh
# Gives the service a copy of the certificate in $INTARSIA_CERTIFICATE, a directory that only root can read, as certbot's are. The server shows
# a new copy to the next client.
set -eu
[ -n "${INTARSIA_CERTIFICATE:-}" ] || exit 0
copy=/run/intarsia-tls
mkdir -p "$copy"
chmod 755 "$copy"
for name in fullchain.pem privkey.pem; do
  install -m 400 -o "$(stat -c %u /run/intarsia)" "$INTARSIA_CERTIFICATE/$name" "$copy/new"
  mv "$copy/new" "$copy/$name"
done
