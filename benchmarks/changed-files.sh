#!/usr/bin/env bash
# changed-files.sh [--corpus DIR] [--runs N] [FILES]: checkin --backing of 100 changed files among FILES (1000000),
# on ext4, XFS and NTFS. With --corpus, the disks and their first versions stay in DIR and are used again.
# Needs root, qemu-utils, xfsprogs, ntfs-3g and GNU time.
# Target: XFS and NTFS take at most twice as long as ext4.
set -euo pipefail
export PATH=$PATH:/usr/sbin:/sbin
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
intarsia=${INTARSIA_COMMAND:-${INTARSIA:-$home/intarsia}}
corpus= runs=3 count=1000000
while [ $# -gt 0 ]; do
  case $1 in
  --corpus) corpus=$(realpath -m "$2") && shift ;;
  --runs) runs=$2 && shift ;;
  [1-9]*) count=$1 ;;
  *) echo "usage: changed-files.sh [--corpus DIR] [--runs N] [FILES]" >&2 && exit 2 ;;
  esac
  shift
done
work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-files.XXXXXX")
trap 'set +e; ! mountpoint -q "$work/mount" || umount "$work/mount"; rm -rf --one-file-system "$work"' EXIT
corpus=${corpus:-$work}/$count
mkdir -p "$work/mount" "$corpus"

# append_to_files DISK STEP LINES: creates every STEPth file, 100 to a directory, and appends to one file in ten.
# The others stay empty, so that metadata dominates.
append_to_files() {
  mount -o loop "$1" "$work/mount"
  python3 - "$work/mount" "$count" "$2" "$3" <<'END'
import os, sys
count, step, lines = map(int, sys.argv[2:])
for i in range(0, count, step):
    if i % 100 < step:
        path = f'{sys.argv[1]}/{i // 10000}/{i // 100 % 100}'
        os.makedirs(path, exist_ok=True)
        os.chdir(path)
    if i % 10:
        os.mknod(f'mail{i}', 0o644)
    else:
        with open(f'mail{i}', 'ab') as file:
            file.write(b'letter %d\n' % i * lines)
END
  umount "$work/mount"
  # ntfs-3g finishes its writes after umount has returned.
  while [ -n "$(losetup -j "$1")" ]; do sleep 0.2; done
}
# overlay TYPE NAME: writes the clusters in which changed.raw differs from the first disk to NAME.qcow2.
overlay() {
  qemu-img create -q -f qcow2 -b "$work/changed.raw" -F raw "$work/overlay.qcow2"
  qemu-img rebase -b "$corpus/$1.raw" -F raw "$work/overlay.qcow2"
  mv "$work/overlay.qcow2" "$corpus/$2.qcow2"
}
# prepare TYPE COMMAND...: a disk that the command formats, a store that holds it, and an overlay with the changes.
prepare() {
  [ ! -e "$corpus/$1.qcow2" ] || return 0
  local disk=$corpus/$1.raw
  rm -rf "$disk" "$corpus/$1.store"
  truncate -s $((count / 350 + 400))M "$disk"
  "${@:2}" "$disk" >"$work/errors" 2>&1 || { cat "$work/errors" >&2 && exit 1; }
  append_to_files "$disk" 1 80
  INTARSIA_STORE=$corpus/$1.store "$intarsia" init >/dev/null
  INTARSIA_STORE=$corpus/$1.store "$intarsia" checkin "$disk" disk >/dev/null
  cp --sparse=always "$disk" "$work/changed.raw"
  append_to_files "$work/changed.raw" $((count / 100)) 1
  overlay "$1" "$1"
  if [ "$1" = ntfs ]; then
    ntfsfix "$work/changed.raw" >/dev/null # marks the volume as dirty
    overlay ntfs ntfs-dirty
  fi
  rm "$work/changed.raw"
}
# measure TYPE NAME: prints the CPU seconds and the peak memory of the median run.
measure() {
  rm -f "$work/times"
  for _ in $(seq "$runs"); do
    rm -rf "$work/store"
    cp -a "$corpus/$1.store" "$work/store"
    INTARSIA_STORE=$work/store /usr/bin/time -f '%U %S %M' -a -o "$work/times" \
      "$intarsia" checkin "$corpus/$2.qcow2" disk --backing disk@1 >/dev/null || return
  done
  awk '{ print $1 + $2, $3 / 1024 }' "$work/times" | sort -n | sed -n "$(((runs + 1) / 2))p"
}

prepare ext4 mke2fs -q -t ext4 -b 4096 -N $((count + count / 50 + 1000))
prepare xfs mkfs.xfs -q -i maxpct=50
prepare ntfs mkntfs -q -F -Q
[ "$runs" -gt 0 ] || exit 0
printf '| file system | CPU seconds | / ext4 | peak memory, MiB |\n|---|--:|--:|--:|\n'
for name in ext4 xfs ntfs ntfs-dirty; do
  result=$(measure "${name%-dirty}" "$name")
  ext4=${ext4:-${result% *}}
  echo "$result" | awk -v name="$name" -v ext4="$ext4" '{ printf "| %s | %.1f | %.2f | %d |\n", name, $1, $1 / ext4, $2 }'
done
