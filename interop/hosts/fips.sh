#!/bin/bash
# Boots the guest of kvm-commands-guest.sh from an encrypted store, and logs in, on a kernel in FIPS mode.
# Debian's OpenSSH and OpenSSL ignore that mode, unlike Red Hat's.
set -eu
# shellcheck source=interop/hosts/expect.sh
. ./expect.sh
expect 0 1 cat /proc/sys/crypto/fips_enabled

export INTARSIA_STORE=$work/encrypted INTARSIA_KEY_COMMAND="cat $work/key"
openssl rand -hex 32 >key
intarsia -q init --encrypt >/dev/null
intarsia -q checkin /srv/guest.raw tiny
intarsia -q checkout tiny copy.raw
cmp /srv/guest.raw copy.raw
expect 0 Linux intarsia run tiny --rm --memory 128MiB --cpus 1 -- uname
