#!/bin/bash
# Takes three generations of Debian images through all pending security updates with 'patch'.
#
#   interop/teams/run.sh DISK local    with one command
#   interop/teams/run.sh DISK guide    as three teams with a server, following docs/guides/teams.md
#
# DISK is build 1 of builders/vmdb2.sh. Needs root, loop devices, FUSE, a Debian mirror, and osv.dev or INTARSIA_ADVISORY_MIRROR.
# INTARSIA_COMMAND names the program. For the guide, the user 'nobody' must be able to run it. Without KVM, that user's VMs
# are emulated, which is slow.
set -eu
here=$(dirname "$(readlink -f "$0")")
disk=$(readlink -f "$1") test=${2:?usage: run.sh DISK local|guide}
program=$(readlink -f "${INTARSIA_COMMAND:?}")
work=$(mktemp -d /var/tmp/intarsia-teams-XXXXXX)
trap 'rm -rf --one-file-system "$work"' EXIT
chmod 755 "$work"
cd "$work"
umask 022
mkdir bin
printf '#!/bin/sh\nexec %q "$@"\n' "$program" >bin/intarsia
chmod +x bin/intarsia
export PATH=$work/bin:$PATH:/usr/sbin:/sbin
eval "$(apt-config shell proxy Acquire::http::Proxy)"
[ -z "${proxy:-}" ] || export http_proxy=$proxy

"$here/pending.sh" "$disk" debian.raw
for name in TMPDIR "${!XDG_@}" "${!INTARSIA_@}"; do
  [ "$name" = INTARSIA_ADVISORY_MIRROR ] || unset "$name"
done
PYTHONPATH=$here/../openstack "$here/$test.py" </dev/null
