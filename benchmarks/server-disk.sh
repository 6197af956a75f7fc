#!/usr/bin/env bash
# server-disk.sh OUT.raw [MESSAGES [GIB]]: makes the ext4 disk of a mail and database server. It has MESSAGES (2,000,000) small files in
# maildirs, and GIB (4) of large files: a table that compresses to about a third, and as much incompressible media.
# Needs root, and 13 GB of disk space with the defaults.
set -euo pipefail
disk=$1 messages=${2:-2000000} gib=${3:-4}
[ ! -e "$disk" ] || { echo "$disk already exists" >&2; exit 1; }
root=$(mktemp -d)
trap 'umount -q "$root" || true; rmdir "$root"' EXIT

truncate -s $((messages / 200000 + gib + 4))G "$disk"
mke2fs -q -t ext4 -N $((messages + messages / 4 + 10000)) "$disk"
mount -o loop "$disk" "$root"
python3 "$(dirname -- "$0")/server/workload.py" fill "$root" "$messages" "$gib"
sync -f "$root"
