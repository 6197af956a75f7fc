#!/bin/bash
# live-directory.sh IMAGE.raw...: copies images into 'intarsia mount --live', into ext4 and into btrfs with compression, in turn. Needs root.
# Each lies in a sparse file of its own, in $DIRECTORY (default: /var/tmp). Writing ends when the copy is synced. Before it is read, all is unmounted.
set -eu
program=${INTARSIA_COMMAND:-$(cd -- "$(dirname -- "$0")/.." && pwd -P)/intarsia}
work=$(mktemp -d "${DIRECTORY:-/var/tmp}/live-directory.XXXXXX")
systems=(ext4 live)
modprobe btrfs 2>/dev/null || :
if grep -qw btrfs /proc/filesystems && command -v mkfs.btrfs >/dev/null; then systems+=(btrfs); else echo "no btrfs here" >&2; fi

point() { [ "$1" = live ] && echo "$work/files" || echo "$work/$1"; }
now() { date +%s%N; }
add() { printf -v "$1" %s $((${!1:-0} + $(now) - $2)); }
used() { df -B1 --output=used "$work/$1" | tail -n 1; }

mount_all() {
  local system
  for system in "${systems[@]}"; do
    device=$(losetup --find --show --direct-io=on "$work/$system.disk")
    mount -o "$([ $system = btrfs ] && echo compress=zstd || echo defaults)" "$device" "$work/$system"
    losetup --detach "$device" # when it is unmounted
  done
  [ -e "$work/live/store" ] || "$program" --store "$work/live/store" init >/dev/null
  "$program" --store "$work/live/store" mount --live "$work/files" >/dev/null &
  server=$!
  until mountpoint -q "$work/files"; do kill -0 "$server"; sleep 0.1; done
}

unmount_all() {
  local system
  umount "$work/files"
  wait "$server"
  for system in "${systems[@]}"; do umount "$work/$system"; done
}

clean_up() {
  set +e
  mountpoint -q "$work/files" && umount -l "$work/files" && wait
  for system in "${systems[@]}"; do mountpoint -q "$work/$system" && umount "$work/$system"; done
  rm -rf --one-file-system "$work"
}
trap clean_up EXIT
mkdir "$work/files"
for system in "${systems[@]}"; do
  mkdir "$work/$system"
  truncate -s 100G "$work/$system.disk"
  "mkfs.$([ $system = live ] && echo ext4 || echo $system)" -q "$work/$system.disk" >/dev/null
done
mount_all
declare -A before after
for system in "${systems[@]}"; do before[$system]=$(used $system); done

for image in "$@"; do
  cat "$image" >/dev/null
  for system in "${systems[@]}"; do
    copy=$(point $system)/${image##*/}
    start=$(now)
    cp "$image" "$copy"
    sync "$copy"
    add written_$system "$start"
  done
done
sleep 60
sync
for system in "${systems[@]}"; do after[$system]=$(used $system); done

unmount_all
mount_all
for image in "$@"; do
  for system in "${systems[@]}"; do
    start=$(now)
    cat "$(point $system)/${image##*/}" >/dev/null
    add read_$system "$start"
  done
done
for image in "$@"; do
  for system in "${systems[@]}"; do cmp "$image" "$(point $system)/${image##*/}"; done
done
unmount_all

row() { printf '| %s | %s | %.1f | %.2f |\n' "$1" "$2" "$(bc -l <<<"$3 / $5")" "$(bc -l <<<"$3 / $4")"; }
echo "| | | | of ext4 |"
echo "|---|---|--:|--:|"
for system in "${systems[@]}"; do
  written=written_$system read=read_$system
  row "$system" "writing, s" "${!written}" "$written_ext4" 1000000000
  row "$system" "reading, s" "${!read}" "$read_ext4" 1000000000
  row "$system" "space after a minute, MB" $((after[$system] - before[$system])) $((after[ext4] - before[ext4])) 1000000
done
