#!/usr/bin/env bash
# A file system on a modelled hard disk; hard-disk.c describes the model. Needs root, gcc, pkg-config, libfuse3-dev and GNU time.
#   hard-disk.sh up DIR [GIB]          creates DIR, and mounts an ext4 of GIB (30) on DIR/m. With WAIT=1, requests take their modelled time
#   hard-disk.sh time DIR COMMAND...   runs COMMAND with empty caches, and prints how long the disk would have been busy
#   hard-disk.sh down DIR              unmounts and deletes DIR
# READ_AHEAD_KB sets the kernel's read-ahead. The default is 128, as on Debian 12.
set -euo pipefail
verb=$1 dir=$(realpath -m -- "$2")
shift 2

attach() {
  blockdev --setra $((${READ_AHEAD_KB:-128} * 2)) "$(<"$dir/loop")"
  mount -o noatime "$(<"$dir/loop")" "$dir/m"
}

case $verb in
up)
  mkdir "$dir"
  mkdir "$dir/fuse" "$dir/m"
  read -ra flags < <(pkg-config --cflags --libs fuse3)
  gcc -O2 -o "$dir/hard-disk" "$(dirname -- "$0")/hard-disk.c" "${flags[@]}"
  truncate -s "${1:-30}G" "$dir/backing"
  mke2fs -q -t ext4 -E lazy_itable_init=0,lazy_journal_init=0 "$dir/backing"
  "$dir/hard-disk" "$dir/backing" "$dir/fuse"
  losetup --find --show --direct-io=on "$dir/fuse/disk" >"$dir/loop"
  attach
  ;;
time)
  umount "$dir/m"
  if [ -e "/sys/fs/ext4/$(basename "$(<"$dir/loop")")" ]; then
    echo "another mount namespace keeps the caches of $dir/m; run the benchmark under 'unshare -m'" >&2 && exit 1
  fi
  blockdev --flushbufs "$(<"$dir/loop")"
  attach
  before=$(cat "$dir/fuse/stats")
  /usr/bin/time -o "$dir/time" -f '%U %S %e %M' "$@" >"$dir/out" 2>&1 || { tail -5 "$dir/out" >&2 && exit 1; }
  sync -f "$dir/m"
  echo "$before $(cat "$dir/fuse/stats") $(<"$dir/time")" | awk '{
    printf "%.1f disk s (read %d MiB with %d seeks; wrote %d MiB with %d seeks), %.1f CPU s, %.1f wall s, peak %d MiB\n",
      $7 - $1 + $10 - $4, ($9 - $3) / 2^20, $8 - $2, ($12 - $6) / 2^20, $11 - $5, $13 + $14, $15, $16 / 1024 }'
  ;;
down)
  loop=$(<"$dir/loop")
  ! mountpoint -q "$dir/m" || umount "$dir/m"
  losetup --detach "$loop"
  umount --lazy "$dir/fuse"
  rm -rf --one-file-system "$dir"
  ;;
*) echo "unknown action $verb" >&2 && exit 2 ;;
esac
