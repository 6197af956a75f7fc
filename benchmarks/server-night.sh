#!/usr/bin/env bash
# server-night.sh [--keep DIR] [--rounds N] [--journal clean|dirty] DISK.raw: times a full backup, a night and an idle night against
# virtnbdbackup, for a disk made by server-disk.sh. During the day, 20,000 messages arrive, 5,000 are deleted and 10,000 renamed, 1% of the
# table's pages change, and 200 MiB of media are added. DISK.raw is only read. --keep DIR keeps the changes for later runs. A dirty journal,
# which needs xfsprogs, is that of a guest that was not frozen.
# Needs root, a running libvirtd, virtnbdbackup, qemu-utils, qemu-storage-daemon, GNU time and 25 GB of disk space.
# Targets: at most 2.5 times virtnbdbackup's time for the night, and 1.2 times for the idle night.
set -euo pipefail
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
intarsia=${INTARSIA_COMMAND:-$home/intarsia}
keep='' rounds=3 journal=clean daemon=''
while [[ ${1-} == --* ]]; do
  case $1 in
  --keep) keep=$(realpath -m -- "$2") ;;
  --rounds) rounds=$2 ;;
  --journal) journal=$2 ;;
  *) echo "unknown option $1" >&2 && exit 2 ;;
  esac
  shift 2
done
disk=$(realpath -- "$1")
work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-server-night.XXXXXX")
inputs=${keep:-$work/inputs}/$journal root=$work/root
# shellcheck source=benchmarks/paused-vms.sh
. "$home/benchmarks/paused-vms.sh"

stop_daemon() {
  [ -z "$daemon" ] || { kill "$daemon" && wait "$daemon"; } || true
  daemon=''
}
trap 'remove_vms; umount -q "$root" || true; stop_daemon; rm -rf --one-file-system "$work"' EXIT

# Lets the kernel's driver make the day's changes in an overlay. Saves the writes, and one new message with its path.
prepare() {
  mkdir -p "$inputs" "$root" "$work/writes"
  touch "$work/day.raw"
  qemu-img create -q -f qcow2 -o cluster_size=4k -b "$disk" -F raw "$work/day.qcow2"
  qemu-storage-daemon --blockdev "driver=qcow2,node-name=day,file.driver=file,file.filename=$work/day.qcow2" \
    --export "type=fuse,id=day,node-name=day,mountpoint=$work/day.raw,writable=on" &
  daemon=$!
  until [ -s "$work/day.raw" ]; do
    kill -0 $daemon
    sleep 0.1
  done
  mount -o loop,noatime "$work/day.raw" "$root"
  python3 "$home/benchmarks/server/workload.py" day "$root"
  find "$root" -name new7 -printf '/%P' -quit >"$inputs/message.path"
  cp "$root$(<"$inputs/message.path")" "$inputs/message"
  case $journal in
  # Unmounting neither syncs nor empties the journal while another mount namespace has a copy of the mount.
  clean) mount -o remount,ro "$root" ;;
  dirty) xfs_io -x -c syncfs -c 'shutdown -f' "$root" ;;
  *) echo '--journal must be clean or dirty' >&2 && exit 2 ;;
  esac
  umount "$root"
  python3 "$home/benchmarks/server/writes.py" "$work/day.qcow2" "$work/day.raw" "$work/writes"
  stop_daemon
  chmod -R a+rX "$work/writes"
  mv "$work/writes" "$inputs/writes"
}

[ -d "$inputs/writes" ] || prepare
for ((round = 1; round <= rounds; round++)); do
  for vm in $ours $theirs; do qemu-img create -q -f qcow2 -b "$disk" -F raw "$work/$vm.qcow2"; done
  cat "$disk" >/dev/null
  three_backups server "$inputs/writes"
  "$intarsia" cat "$ours:$(<"$inputs/message.path")" | cmp - "$inputs/message"
  ((round < rounds)) || check_restored_disk
  end_round
done
print_header
print_medians server
