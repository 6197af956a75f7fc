#!/usr/bin/env bash
# guest-io.sh DISK.raw [WAY...]: what a VM loses by running from the store. QEMU's own block layer issues the requests (qemu-img bench).
#
# The ways serve the same bytes. The default is all of them:
#   qcow2      an overlay on the raw file, which QEMU opens itself
#   qemu-nbd   the same through qemu-nbd; the ratios refer to it
#   nbd        a live image through `intarsia nbd`
#   encrypted  the same in an encrypted store
#   directory  a file in the live directory
#
# Cold rows start with a new store, a new server and an empty page cache. The second clone gets a new server and an empty page cache too,
# but finds the read cache that the first has left. Warm rows follow three reads of the whole disk. Each figure is the median of RUNS (3).
# CACHE_SIZE sets read-cache.size, and ONLY selects the rows that start with its text.
# DISK.raw should have 4 GiB, and its first GiB should be full. Needs root.
# Targets, relative to qemu-nbd: 5 when cold, 1.5 for the second clone, and 1.1 for warm reads and writes (1.5 in the live directory).
set -euo pipefail
intarsia=${INTARSIA_COMMAND:-$(dirname -- "$0")/../intarsia}
base=$(readlink -f "$1")
shift
ways=${*:-qcow2 qemu-nbd nbd encrypted directory}
work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-io.XXXXXX")
export INTARSIA_STORE=$work/store
server='' holder=''

stop() {
  # After SIGTERM, a holder that has only just forked would run the EXIT trap.
  # shellcheck disable=SC2086
  [ -z "$server" ] || { kill -KILL $holder || true; kill $server && wait $holder $server || true; } 2>/dev/null
  server='' holder=''
  rm -f "$work/socket"
  ! mountpoint -q "$work/mount" || "$intarsia" -q umount "$work/mount"
}
trap 'set +e; stop; rm -rf --one-file-system "$work"' EXIT

# Replaces the store by one that has only the image.
reset() {
  local kind=plain options=()
  unset INTARSIA_KEY_COMMAND
  case $way in
  qcow2 | qemu-nbd) return ;;
  encrypted) kind=encrypted options=(--encrypt) && export INTARSIA_KEY_COMMAND="cat $work/key" ;;
  esac
  rm -rf "$work/store"
  if [ ! -d "$work/$kind" ]; then
    "$intarsia" -q init "${options[@]}" >/dev/null 2>&1
    "$intarsia" -q checkin "$base" base >/dev/null
    [ -z "${CACHE_SIZE-}" ] || "$intarsia" -q config read-cache.size "$CACHE_SIZE" >/dev/null
    mv "$work/store" "$work/$kind"
  fi
  cp -al "$work/$kind" "$work/store"
  # Packs never change, so only the other files need copies of their own.
  find "$work/store" -type f ! -name '*.pack' ! -name '*.heal' -exec sh -c 'for f; do cp -p "$f" "$f.own" && mv "$f.own" "$f"; done' sh {} +
}

# start CLONE: sets disk to the arguments that open a new clone. One connection stays open, as a VM's does.
start() {
  qemu-img create -q -f qcow2 -b "$base" -F raw "$work/overlay.qcow2"
  case $way in
  qcow2) disk=(-f qcow2 "$work/overlay.qcow2") ;;
  qemu-nbd)
    qemu-nbd -t -e 2 -f qcow2 --cache=writeback -k "$work/socket" "$work/overlay.qcow2" &
    server=$! disk=(-f raw "nbd+unix:///?socket=$work/socket")
    ;;
  nbd | encrypted)
    "$intarsia" -q clone base "$1" >/dev/null
    # The connection that stays open belongs to another process than the one that writes.
    "$intarsia" nbd "live/$1" --shared --listen "unix:$work/socket" >/dev/null 2>&1 &
    server=$! disk=(-f raw "nbd+unix:///live/$1?socket=$work/socket")
    ;;
  directory)
    "$intarsia" mount --live --background "$work/mount" >/dev/null
    "$intarsia" -q clone base "$work/mount/$1.raw" >/dev/null
    disk=(-f raw "$work/mount/$1.raw")
    ;;
  esac
  [ -z "$server" ] || timeout 60 sh -c 'until [ -S "$0" ]; do sleep .05; done' "$work/socket"
  sync
  find "$base" "$work" -xdev -type f -print0 | python3 -c '
import os, sys
for name in sys.stdin.buffer.read().split(b"\0")[:-1]:
    with open(name) as file:
        os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)'
  [ -z "$server" ] || { qemu-io -r -c 'sleep 3600000' "${disk[@]}" >/dev/null 2>&1 & holder=$!; }
}

bench() { qemu-img bench -t writeback "$@" "${disk[@]}" | sed -n 's/^Run completed in \(.*\) seconds.*/\1/p'; }
row() { [[ $1 != "${ONLY-}"* ]] || echo "$1|$way|$(bench "${@:2}")" >>"$work/times"; }

stride=$((4096 * 104729)) # a prime number of blocks, so the offsets wrap around the disk and do not repeat
in_order=(-c 1024 -s 1M -d 4) one=(-c 10000 -s 4k -S "$stride" -d 1) many=(-c 30000 -s 4k -S "$stride" -d 32) write=(-w --pattern 7)

warm_and_write_rows() {
  for n in 1 2 3; do bench -c 4096 -s 1M -d 4 >/dev/null; done
  for n in 1 2 3; do
    row 'warm: read 1 GiB in order' "${in_order[@]}"
    row 'warm: 10,000 scattered reads, one at a time' "${one[@]}" -o $((n * 4096))
    row 'warm: 30,000 scattered reads, 32 at once' "${many[@]}" -o $((n * 8192))
  done
  for n in 1 2 3; do
    row 'write: 512 MiB in order, then flush' "${write[@]}" -c 512 -s 1M -d 4 -o ${n}G --flush-interval 512
    row 'write: 1,000 blocks in order, each flushed' "${write[@]}" -c 1000 -s 4k -d 1 -o $((n * 100))M --flush-interval 1
    row 'write: 1,000 scattered blocks, each flushed' "${write[@]}" -c 1000 -s 4k -S "$stride" -d 1 -o $((n * 100 + 50))M --flush-interval 1
  done
  [ -z "$server" ] || echo "memory: peak of the server, MiB|$way|$(awk '/VmHWM/ { print $2 / 1024 }' "/proc/$server/status")" >>"$work/times"
}

mkdir "$work/mount"
od -An -N32 -tx1 /dev/urandom | tr -d ' \n' >"$work/key"
for run in $(seq "${RUNS:-3}"); do
  for way in $ways; do
    reset && start first
    row 'cold: read 1 GiB in order' "${in_order[@]}"
    stop && reset && start first
    row 'cold: 10,000 scattered reads, one at a time' "${one[@]}"
    [ "$run" != 1 ] || warm_and_write_rows
    stop && start second
    row 'second clone: read 1 GiB in order' "${in_order[@]}"
    stop && start third
    row 'second clone: 10,000 scattered reads, one at a time' "${one[@]}"
    stop
  done
done

python3 - "$work/times" <<'PYTHON'
import collections, statistics, sys
rows = collections.defaultdict(lambda: collections.defaultdict(list))
for line in open(sys.argv[1]):
    name, way, seconds = line.split("|")
    rows[name][way].append(float(seconds))
ways = list(next(iter(rows.values())))
print("| seconds | " + " | ".join(ways) + " |\n|---|" + "--:|" * len(ways))
worst = collections.defaultdict(dict)
for name, runs in rows.items():
    medians = {way: statistics.median(times) for way, times in runs.items()}
    kind = name.split(":")[0]
    digits = 0 if kind == "memory" else 2
    print(f"| {name} | " + " | ".join(f"{medians[way]:.{digits}f}" if way in medians else "" for way in ways) + " |")
    if kind != "memory" and "qemu-nbd" in medians:
        for way in ways:
            worst[kind][way] = max(worst[kind].get(way, 0), medians[way] / medians["qemu-nbd"])
for kind, ratios in worst.items():
    print(f"| **{kind}: worst row / qemu-nbd** | " + " | ".join(f"{ratios[way]:.2f}" for way in ways) + " |")
PYTHON
