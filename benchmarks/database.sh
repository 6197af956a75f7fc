#!/usr/bin/env bash
# database.sh [--keep DIR] [SCALE [NIGHTS [TRANSACTIONS]]]: nightly versions of a disk on which PostgreSQL runs pgbench, beside restic if it is installed.
# Each night is checked in as a qcow2 overlay with 64 KiB clusters, which is what a dirty bitmap gives a backup.
# --keep saves the disks in DIR, or reuses those that are there. Making them needs root and postgresql; also needs qemu-utils, zstd and GNU time.
set -euo pipefail
export PATH=$PATH:/usr/sbin:/sbin
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
intarsia=${INTARSIA_COMMAND:-${INTARSIA:-$home/intarsia}}
work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-database.XXXXXX")
disks=$work/disks
if [ "${1:-}" = --keep ]; then
  disks=$(realpath -m "$2")
  shift 2
fi
scale=${1:-50} nights=${2:-30} transactions=${3:-1000}
export INTARSIA_STORE=$work/store RESTIC_REPOSITORY=$work/restic RESTIC_PASSWORD=benchmark RESTIC_CACHE_DIR=$work/cache
chmod 755 "$work"
mkdir -p "$work/mount" "$disks"
data=$work/mount/db

pg() { (cd / && setpriv --reuid postgres --regid postgres --init-groups "$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -1)/$1" "${@:2}"); }
start() {
  mount -o loop "$disks/last.raw" "$work/mount"
  [ -d "$data" ] || { install -d -o postgres "$data" && pg initdb -D "$data" >/dev/null 2>&1; }
  pg pg_ctl -D "$data" -w -l /dev/null -o "-c listen_addresses= -c unix_socket_directories=$data -c max_wal_size=96MB -c min_wal_size=48MB -c fsync=off" start >/dev/null
}
stop() {
  pg pg_ctl -D "$data" -w -t 300 stop >/dev/null || true
  sync -f "$work/mount" # another mount namespace may keep the file system mounted
  umount "$work/mount"
}
trap '! mountpoint -q "$work/mount" || stop; rm -rf --one-file-system "$work"' EXIT

# Writes first.raw, an overlay N.qcow2 for each night, and last.raw.
make_disks() {
  truncate -s $((scale * 40 + 700))M "$disks/last.raw"
  mke2fs -q -t ext4 -E lazy_itable_init=0,lazy_journal_init=0 "$disks/last.raw"
  start
  pg pgbench -h "$data" -q -i -s "$scale" postgres >/dev/null 2>&1
  # pgbench fills its rows with blanks. Real rows have text that compresses to about half.
  pg psql -h "$data" -q -v ON_ERROR_STOP=1 \
    -c "create table a as select aid, bid, abalance, (md5(aid::text) || md5((aid + 1)::text || 'x'))::char(84) filler from pgbench_accounts" \
    -c 'drop table pgbench_accounts' -c 'alter table a rename to pgbench_accounts' \
    -c 'alter table pgbench_accounts add primary key (aid)' -c 'vacuum analyze' -c checkpoint postgres
  fstrim "$work/mount"
  stop
  cp --sparse=always "$disks/last.raw" "$disks/first.raw"
  cp --sparse=always "$disks/last.raw" "$work/before.raw"
  for night in $(seq "$nights"); do
    start
    pg pgbench -h "$data" -n -t "$transactions" --random-seed="$night" postgres >/dev/null 2>&1
    stop
    qemu-img create -q -f qcow2 -F raw -b "$disks/last.raw" "$disks/$night.qcow2"
    qemu-img rebase -F raw -b "$work/before.raw" "$disks/$night.qcow2"
    qemu-img commit -q -d -t unsafe "$disks/$night.qcow2"
  done
  rm "$work/before.raw"
}

# measure STORE COMMAND...: sets seconds (of CPU time), memory (MiB) and stored (KiB by which STORE grew).
measure() {
  local before
  before=$(size "$1")
  /usr/bin/time -f '%U %S %M' -o "$work/time" "${@:2}" >/dev/null 2>"$work/errors" || { cat "$work/errors" >&2 && exit 1; }
  read -r seconds memory < <(awk '{ printf "%.1f %d\n", $1 + $2, $3 / 1024 }' "$work/time")
  stored=$(($(size "$1") - before))
}
size() { du -sk --exclude='catalog*' --exclude=search "$1" | cut -f1; }
row() { echo "| $1 | $seconds | $memory | $stored |"; }
ratio() { awk "BEGIN { printf \"%.2f\", $1 / $2 }"; }

# The 4 KiB blocks that differ between two disks.
changed_blocks() {
  python3 - "$1" "$2" <<'END'
import sys
old, new = (open(path, 'rb') for path in sys.argv[1:])
while a := old.read(65536):
    b = new.read(65536)
    if a != b:
        sys.stdout.buffer.writelines(b[at:at + 4096] for at in range(0, len(b), 4096) if a[at:at + 4096] != b[at:at + 4096])
END
}

[ -e "$disks/last.raw" ] || make_disks
if [ ! -e "$disks/$nights.qcow2" ] || [ -e "$disks/$((nights + 1)).qcow2" ]; then
  echo "$disks does not have exactly $nights nights" >&2
  exit 1
fi

"$intarsia" init >/dev/null
printf '| operation | CPU seconds | peak memory, MiB | stored, KiB |\n|---|--:|--:|--:|\n'
measure "$work/store" "$intarsia" checkin "$disks/first.raw" db
row 'first check-in'
first_in=$seconds
measure "$work/store" "$intarsia" checkout --no-sync db "$work/out.raw"
row 'check-out of the first version'
first_out=$seconds
rm "$work/out.raw"
for night in $(seq "$nights"); do
  measure "$work/store" "$intarsia" checkin "$disks/$night.qcow2" db --backing db
  case $night in 1 | 7 | "$nights") row "night $night" ;; esac
done
last_in=$seconds last_stored=$stored
measure "$work/store" "$intarsia" checkout --no-sync db "$work/out.raw"
row 'check-out of the last version'
last_out=$seconds
cmp "$work/out.raw" "$disks/last.raw"
rm "$work/out.raw"

"$intarsia" checkout --no-sync "db@$nights" "$work/before.raw" >/dev/null
floor=$(($(changed_blocks "$work/before.raw" "$disks/last.raw" | zstd -2 | wc -c) >> 10))
if command -v restic >/dev/null; then
  restic -q init
  measure "$work/restic" restic -q backup "$disks/first.raw"
  row "$(restic version | cut -d' ' -f1,2): first backup"
  restic -q backup "$work/before.raw"
  measure "$work/restic" restic -q backup "$disks/last.raw"
  row "$(restic version | cut -d' ' -f1,2): night $nights"
fi
echo
echo "Night $nights takes $(ratio "$last_in" "$first_in") times as long as the first check-in, and stores $(ratio "$last_stored" "$floor") times its changed 4 KiB blocks ($floor KiB with zstd)."
echo "Its check-out takes $(ratio "$last_out" "$first_out") times as long as the first version's."
