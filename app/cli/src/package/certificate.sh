#!/bin/sh
# Copies the certificate from $INTARSIA_CERTIFICATE to where the service can read it, because directories such as certbot's are
# readable only by root. The server uses the new copy for new connections.
set -eu
[ -n "${INTARSIA_CERTIFICATE:-}" ] || exit 0
copy=/run/intarsia-tls
mkdir -p "$copy"
chmod 755 "$copy"
for name in fullchain.pem privkey.pem; do
  install -m 400 -o "$(stat -c %u /run/intarsia)" "$INTARSIA_CERTIFICATE/$name" "$copy/new"
  mv "$copy/new" "$copy/$name"
done
