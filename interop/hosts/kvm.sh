#!/bin/bash
# The acceptance test of the Debian package on a host with KVM. Needs root and a system of system.sh, which it does not change.
#
#   interop/hosts/kvm.sh SYSTEM PACKAGE [COMMAND...]
#
# A command runs on that host instead of the test.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
host=$(mktemp -d "$(readlink -f "$1")/kvm.XXXXXX")
trap 'rm -rf --one-file-system "$host"' EXIT
"$here/kvm-system.sh" "$1" "$2" "$host"
shift 2

# boot COMMAND...: all boots share one disk, and one hour.
boot() {
  echo "booting the host for $*"
  SNAPSHOT=off TIME_LIMIT=$((SECONDS < 3600 ? 3600 - SECONDS : 1)) "$here/confined.sh" "$host" kvm "$@" </dev/null |
    while IFS= read -r line; do printf '%4d s  %s\n' $SECONDS "$line"; done
}

if [ $# = 0 ]; then
  for phase in back_up recover move; do boot ./kvm-records.sh $phase; done
  boot ./kvm-commands.sh
else
  boot "$@"
fi
echo passed
