#!/usr/bin/env bash
# aged-store.sh [NIGHTS [MESSAGES]]: measures a night, a check-out, a verification and a copy over NBD on a modelled hard disk, after
# NIGHTS (35) nights. The disk is that of server-disk.sh, with MESSAGES (100,000; a multiple of 5,000) and 1 GiB of large files.
# Each day, 1% of the table's pages change, 1% new messages arrive, and 0.5% are deleted. The newest 7 versions and every 7th are kept,
# and gc runs weekly. Needs what hard-disk.sh needs, qemu-utils, qemu-storage-daemon and 8 GB of disk space.
# Targets, in disk seconds: 6 for the night, 7.5 for the check-out, 8 for verify, and 15 for the copy.
set -euo pipefail
here=$(cd -- "$(dirname -- "$0")" && pwd -P)
intarsia=${INTARSIA_COMMAND:-$here/../intarsia}
nights=${1:-35} messages=${2:-100000} daemon=''
work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-aged-store.XXXXXX")
export INTARSIA_STORE=$work/hd/m/store

stop_daemon() {
  [ -z "$daemon" ] || { kill "$daemon" && wait "$daemon"; } || true
  daemon=''
}
trap 'set +e; umount -q "$work/root"; stop_daemon; "$here/hard-disk.sh" down "$work/hd"; rm -rf --one-file-system "$work"' EXIT

# day N: makes day.qcow2, an overlay with that day's writes.
day() {
  [ ! -e "$work/day.qcow2" ] || qemu-img commit -q -d "$work/day.qcow2"
  : >"$work/day.raw"
  qemu-img create -q -f qcow2 -b "$work/disk.raw" -F raw "$work/day.qcow2"
  qemu-storage-daemon --blockdev "driver=qcow2,node-name=day,file.driver=file,file.filename=$work/day.qcow2" \
    --export "type=fuse,id=day,node-name=day,mountpoint=$work/day.raw,writable=on" &
  daemon=$!
  until [ -s "$work/day.raw" ]; do
    kill -0 $daemon
    sleep 0.05
  done
  mount -o loop,noatime "$work/day.raw" "$work/root"
  python3 "$here/server/workload.py" age "$work/root" "$1"
  umount "$work/root"
  stop_daemon
}

# row TITLE ARGUMENT...
row() {
  printf '%s: ' "$1"
  "$here/hard-disk.sh" time "$work/hd" "$intarsia" "${@:2}"
}

check_output() {
  qemu-img compare -q -f qcow2 -F raw "$work/day.qcow2" "$work/out" || { echo "the restored disk differs" >&2 && exit 1; }
  rm "$work/out"
}

mkdir "$work/root"
"$here/hard-disk.sh" up "$work/hd" 20
"$here/server-disk.sh" "$work/disk.raw" "$messages" 1
"$intarsia" -q checkin "$work/disk.raw" server >/dev/null
for ((night = 2; night <= nights; night++)); do
  day $night
  "$intarsia" -q checkin --backing server "$work/day.qcow2" server >/dev/null
  if ((night % 7 == 0)); then
    "$intarsia" -q gc >/dev/null
  elif ((night > 7)); then
    "$intarsia" -q remove --purge "server@$((night - 7))" >/dev/null
  fi
done

day $((nights + 1))
row night checkin --backing server "$work/day.qcow2" server
row check-out checkout --format raw server "$work/out"
check_output
row verify verify server@latest
row "copy over NBD" nbd server --run "qemu-img convert -f raw -O raw \"\$uri\" ${work@Q}/out"
check_output
echo "the packs take $(du -sm "$INTARSIA_STORE/packs" | cut -f1) MiB"
