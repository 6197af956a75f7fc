#!/bin/bash
# Builds a hardened family of two images, whose updates are pending.
#
#   interop/hardened/prepare.sh DISK DIR
#
# DISK is build 1 of builders/vmdb2.sh. DIR/store gets the images 'base' and 'app'. Needs root and a Debian mirror.
set -eu
here=$(dirname "$(readlink -f "$0")")
. "$here/../builders/program.sh"
export INTARSIA_STORE=$2/store
eval "$(apt-config shell proxy Acquire::http::Proxy)"
[ -z "${proxy:-}" ] || export http_proxy=$proxy
exec </dev/null

"$here/../teams/pending.sh" "$1" "$2/debian.raw"
intarsia -q init
intarsia -q checkin "$2/debian.raw" base
rm "$2/debian.raw"
intarsia -q edit base --grow 4G --chroot -- sh -c "$(cat "$here/base.sh" "$here/permissions.sh")"
intarsia -q edit base --as app --chroot -- sh -c "$(<"$here/app.sh")"
