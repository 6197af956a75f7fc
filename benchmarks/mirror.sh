#!/bin/bash
# mirror.sh DIR DEBIAN.raw [file|records|copy|boot]...: what it costs to get one file or one VM from a mirror in S3. Fails if a target is missed.
#
# The first run mirrors two encrypted stores: one with ten VMs and 5 GB, and one with 10,000 records. Later runs with the same DIR reuse them.
# Use an idle machine: a slowly emulated guest gives up on its serial console.
# DEBIAN.raw is plain-bios.raw from interop/boot/disks.sh. Needs root, libvirt, QEMU, rclone, openssl, python3, and these variables:
#
#   ENDPOINT       HOST:PORT of an S3 service without TLS, such as Ceph's gateway
#   BUCKET         an empty bucket there
#   RCLONE_CONFIG  the absolute path of a file with two remotes for it: 'writer', and 'reader' with read-only credentials
#   RUNS           optional: how often to repeat the part 'copy'; the default is 3
set -euo pipefail
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
export INTARSIA_COMMAND=${INTARSIA_COMMAND:-$home/intarsia} LC_ALL=C.UTF-8
: "${ENDPOINT:?}" "${BUCKET:?}" "${RCLONE_CONFIG:?}"
disk=$(readlink -e "$2")
mkdir -p "$1"
cd "$1"
shift 2
[ $# != 0 ] || set -- file records copy boot

"$INTARSIA_COMMAND" --version
if [ ! -s needed-bytes ]; then
  # shellcheck source=/dev/null
  . "$home/build/toolchain.sh"
  find_jdk
  (cd "$home" && mvn -B -q -Dmaven.test.skip=true -pl benchmarks -am package)
  "$home/interop/backup/new-host.sh" lost "$home/benchmarks/mirror/prepare.sh" "$disk"
fi
"$home/interop/backup/new-host.sh" new "$home/benchmarks/mirror/measure.sh" "$disk" "$@"
