# shellcheck shell=bash
# Sourced instead of assert.sh by the tests that start with an empty directory and store.
set -eu
# shellcheck source=interop/hosts/assert.sh
. ./assert.sh
work=$(mktemp -d /var/lib/libvirt/images/test.XXXXXX)
chmod 711 "$work"
cd "$work"
export INTARSIA_STORE=$work/store LIBVIRT_DEFAULT_URI=qemu:///system
intarsia -q init
