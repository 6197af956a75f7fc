#!/usr/bin/env bash
# disk.sh OUT.raw ext4|xfs|ntfs FILES FILES-PER-DIRECTORY: makes a disk with that many tiny or empty files below /var/mail. Needs root.
set -euo pipefail
disk=$1 type=$2 files=$3 per_directory=$4
[ ! -e "$disk" ] || { echo "$disk already exists" >&2; exit 1; }
root=$(mktemp -d)
trap 'umount -q "$root" || true; rmdir "$root"' EXIT

truncate -s $((files / 500 + 512))M "$disk"
case $type in
ext4) mke2fs -q -t ext4 -N $((files + files / 10)) "$disk" ;;
xfs) mkfs.xfs -q -i maxpct=0 "$disk" ;;
ntfs) mkntfs -q -F -f "$disk" 2>/dev/null ;;
esac
mount -o loop -t "${type/ntfs/lowntfs-3g}" "$disk" "$root"
python3 "$(dirname -- "$0")/fill.py" "$root" "$files" "$per_directory"
sync -f "$root"
