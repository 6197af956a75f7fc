#!/usr/bin/env bash
# real-night.sh [--keep DIR] [--rounds N] [--only ext4|xfs] IMAGE.raw NEW-FILES: times a full backup, a night and an idle night against
# virtnbdbackup. IMAGE.raw is an ext4 file system without a partition table, with room for NEW-FILES and 200 MB of logs; the XFS disk gets
# a copy of its files. During the night, the directory NEW-FILES is installed, every 30th file is upgraded, and 20 logs grow. The kernel's
# driver makes these changes, and QEMU replays them on each tool's own paused VM. --keep DIR keeps the disks and the changes for later runs.
# Needs root, a running libvirtd, virtnbdbackup, qemu-utils, xfsprogs and GNU time.
# Targets: at most virtnbdbackup's time for the full backup and the idle night, and 1.15 times for the night.
set -euo pipefail
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
intarsia=${INTARSIA_COMMAND:-$home/intarsia}
keep='' rounds=3 types='ext4 xfs'
while [[ ${1-} == --* ]]; do
  case $1 in
  --keep) keep=$(realpath -m -- "$2") ;;
  --rounds) rounds=$2 ;;
  --only) types=$2 ;;
  *) echo "unknown option $1" >&2 && exit 2 ;;
  esac
  shift 2
done
image=$1 new_files=$2
work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-real-night.XXXXXX")
inputs=${keep:-$work/inputs} root=$work/root
# shellcheck source=benchmarks/paused-vms.sh
. "$home/benchmarks/paused-vms.sh"
trap 'remove_vms; umount -q "$root" "$work/source" || true; rm -rf --one-file-system "$work"' EXIT

# append_logs DAY LINES
append_logs() {
  mkdir -p "$root/log"
  for log in {1..20}; do seq -f "$1 host service[$log]: request %.0f answered" "$2" >>"$root/log/$log.log"; done
}

# make_disk TYPE: the disk of the evening before.
make_disk() {
  if [ "$1" = ext4 ]; then
    cp --sparse=always "$image" "$work/disk.raw"
    mount -o loop "$work/disk.raw" "$root"
  else
    truncate -s $(($(stat -L -c %s "$image") + (1 << 30))) "$work/disk.raw"
    mkfs.xfs -q "$work/disk.raw"
    mount -o loop "$work/disk.raw" "$root"
    mount -o loop,ro "$image" "$work/source"
    cp -a "$work/source/." "$root"
    umount "$work/source"
  fi
  append_logs monday 200000
  umount "$root"
}

change_disk() {
  mount -o loop "$work/disk.raw" "$root"
  python3 - "$root" <<'END'
import os, sys
paths = sorted(os.path.join(top, name) for top, _, names in os.walk(sys.argv[1]) for name in names if "/log" not in top)
for path in [p for p in paths if os.path.isfile(p) and not os.path.islink(p) and os.path.getsize(p) < 7 << 20][29::30]:
    with open(path, "rb") as old, open(path + ".new", "wb") as new:
        new.write(b"upgraded\n" + old.read())
    os.replace(path + ".new", path)
END
  cp -a "$new_files" "$root/installed"
  append_logs tuesday 10000
  umount "$root"
}

# prepare TYPE: TYPE.qcow2, and in TYPE.writes one file for each run of changed blocks, named after its offset.
prepare() {
  [ ! -d "$inputs/$1.writes" ] || return 0
  make_disk "$1"
  qemu-img convert -f raw -O qcow2 "$work/disk.raw" "$inputs/$1.qcow2"
  cp --sparse=always "$work/disk.raw" "$work/before.raw"
  change_disk
  mkdir "$work/writes"
  python3 - "$work" <<'END'
import itertools, sys
with open(f"{sys.argv[1]}/before.raw", "rb") as before, open(f"{sys.argv[1]}/disk.raw", "rb") as after:
    while new := after.read(4 << 20):
        start, old = before.tell(), before.read(len(new))
        blocks = range(0, len(new), 4096) if old != new else []
        for changed, run in itertools.groupby(blocks, lambda at: old[at:at + 4096] != new[at:at + 4096]):
            if changed:
                run = list(run)
                with open(f"{sys.argv[1]}/writes/{start + run[0]}", "wb") as write:
                    write.write(new[run[0]:run[-1] + 4096])
END
  rm "$work/before.raw" "$work/disk.raw"
  chmod -R a+rX "$work/writes"
  mv "$work/writes" "$inputs/$1.writes"
}

mkdir -p "$inputs" "$root" "$work/source"
print_header
for type in $types; do
  prepare "$type"
  for ((round = 1; round <= rounds; round++)); do
    for vm in $ours $theirs; do cp "$inputs/$type.qcow2" "$work/$vm.qcow2"; done
    three_backups "$type" "$inputs/$type.writes"
    ((round < rounds)) || check_restored_disk
    end_round
  done
  print_medians "$type"
done
