#!/usr/bin/env bash
# night.sh KIND SIZE [PAGES]: the cost of committing a small change on a large disk, beside restic if it is installed.
#   file 8        ext4 with one file of 8 GiB, as under a database; PAGES (256) scattered pages of 8 KiB change
#   blocks 8      8 GiB without a file system, as in an encrypted guest; the same change
#   files 500000  ext4 with that many small files; 100 of them change
# Needs root, qemu-utils, libnbd-bin and GNU time.
set -euo pipefail
export PATH=$PATH:/usr/sbin:/sbin
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
intarsia=${INTARSIA_COMMAND:-${INTARSIA:-$home/intarsia}}
kind=$1 count=$2 pages=${3:-256} server=
work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-night.XXXXXX")
trap 'set +e; [ -z "$server" ] || kill "$server"; ! mountpoint -q "$work/mount" || umount "$work/mount"; rm -rf --one-file-system "$work"' EXIT
export INTARSIA_STORE=$work/store RESTIC_REPOSITORY=$work/restic RESTIC_PASSWORD=benchmark RESTIC_CACHE_DIR=$work/cache
mkdir "$work/mount"
disk=$work/disk.raw

noise() { { openssl enc -aes-128-ctr -K 01 -iv 00 </dev/zero 2>/dev/null || true; } | head -c "$1"; }
format() {
  truncate -s "$1" "$disk"
  mke2fs -q -t ext4 -E lazy_itable_init=0,lazy_journal_init=0 "${@:2}" "$disk"
}
mounted() {
  mount -o loop "$disk" "$work/mount"
  "$@"
  umount "$work/mount"
}
write_table() { noise "${count}G" >"$work/mount/table.db"; }
change_pages() {
  python3 - "$1" "$count" "$pages" <<'END'
import os, random, sys
random.seed(1)
file = os.open(sys.argv[1], os.O_WRONLY)
for page in random.sample(range(int(sys.argv[2]) << 17), int(sys.argv[3])):
    os.pwrite(file, random.randbytes(8192), page * 8192)
END
}
# append_to_files STEP LINES: appends to every STEPth file.
append_to_files() {
  python3 - "$work/mount" "$count" "$@" <<'END'
import os, sys
count, step, lines = map(int, sys.argv[2:])
for i in range(0, count, step):
    directory = f'{sys.argv[1]}/{i // 10000}/{i // 100 % 100}'
    os.makedirs(directory, exist_ok=True)
    with open(f'{directory}/mail{i}', 'a') as file:
        file.write(f'letter {i}\n' * lines)
END
}
# Prints qemu-io commands that write the blocks in which the disk differs from before.raw.
writes() {
  python3 - "$work" <<'END'
import sys
old, new, at = open(f'{sys.argv[1]}/before.raw', 'rb'), open(f'{sys.argv[1]}/disk.raw', 'rb'), 0
while a := old.read(1 << 20):
    b = new.read(1 << 20)
    for block in range(0, len(a), 4096) if a != b else ():
        if a[block:block + 4096] != b[block:block + 4096]:
            with open(f'{sys.argv[1]}/block.{at + block}', 'wb') as file:
                file.write(b[block:block + 4096])
            print(f'write -s {file.name} {at + block} 4096')
    at += len(a)
print('flush')
END
}
# measure LABEL STORE COMMAND...: prints a row of the table.
measure() {
  local before
  before=$(size "$2")
  /usr/bin/time -f '%U %S %M' -o "$work/time" "${@:3}" >/dev/null 2>"$work/errors" || { cat "$work/errors" >&2 && exit 1; }
  echo "| $1 | $(awk '{ printf "%.1f | %d", $1 + $2, $3 / 1024 }' "$work/time") | $(($(size "$2") - before)) |"
}
size() { du -sk --exclude=live --exclude='catalog*' --exclude=search "$1" | cut -f1; }

case $kind in
file) format $((count * 1100 + 200))M; mounted write_table ;;
blocks) noise "${count}G" >"$disk" ;;
files) format $((count / 150 + 200))M -N $((count + count / 50 + 1000)); mounted append_to_files 1 40 ;;
*) echo "KIND must be file, blocks or files" >&2 && exit 2 ;;
esac
printf '| operation | CPU seconds | peak memory, MiB | stored, KiB |\n|---|--:|--:|--:|\n'
"$intarsia" init >/dev/null
measure 'first check-in' "$work/store" "$intarsia" checkin "$disk" disk
"$intarsia" clone disk vm >/dev/null
cp --sparse=always "$disk" "$work/before.raw"
case $kind in
file) mounted change_pages "$work/mount/table.db" ;;
blocks) change_pages "$disk" ;;
files) mounted append_to_files $((count / 100)) 1 ;;
esac

"$intarsia" nbd live/vm --listen "unix:$work/socket" >/dev/null 2>&1 &
server=$!
address="nbd+unix:///live/vm?socket=$work/socket"
for _ in $(seq 300); do
  nbdinfo --size "$address" >/dev/null 2>&1 && break
  sleep 0.2
done
writes >"$work/writes"
qemu-io -f raw "$address" <"$work/writes" >/dev/null
kill "$server"
wait "$server" || true
server=
measure "commit of $(($(grep -c ^write "$work/writes") * 4)) KiB" "$work/store" "$intarsia" commit vm disk
if [ "$("$intarsia" digest disk@2 | grep -oE '[0-9a-f]{64}')" != "$(openssl dgst -sha256 -r "$disk" | cut -d' ' -f1)" ]; then
  echo "the committed version differs from the disk" >&2
  exit 1
fi

if command -v restic >/dev/null; then
  restic -q init
  measure "$(restic version | cut -d' ' -f1,2): first backup" "$work/restic" restic -q backup "$work/before.raw"
  measure "$(restic version | cut -d' ' -f1,2): second backup" "$work/restic" restic -q backup "$disk"
fi
