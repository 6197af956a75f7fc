#!/usr/bin/env bash
# upload.sh [NIGHTS [KEEP]]: how much a mirror receives each night, beside how much is new.
# The disk is 1 GiB of an encrypted guest. Each day rewrites 1% of its 64 KiB clusters, four fifths of them in the same fifth of the disk.
# As in the nightly job, each of NIGHTS (30) nights stores a version, removes all but KEEP (7), runs gc and updates the mirror.
# Needs qemu-utils, rclone and Python 3.
set -euo pipefail
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
program=${INTARSIA_COMMAND:-${INTARSIA:-$home/intarsia}}
nights=${1:-30} keep=${2:-7}
work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-upload.XXXXXX")
trap 'rm -rf "$work"' EXIT
export INTARSIA_STORE=$work/store

quietly() { "$program" -q "$@" >/dev/null; }
mebibytes() { awk '{ bytes += $2 } END { print bytes / 2^20 }'; }

# Lists the files afterwards. A replaced file has a new inode.
update_mirror() {
  quietly mirror "$work/mirror"
  find "$work/mirror" -type f -printf '%P:%i %s\n' | sort
}

write_day() {
  qemu-img create -q -f qcow2 -b "$work/disk" -F raw "$work/day.qcow2"
  python3 - "$work" "$1" <<'PYTHON' | qemu-io -f qcow2 "$work/day.qcow2" >/dev/null
import pathlib, random, sys
day = random.Random(int(sys.argv[2]))
hot = random.Random(0).sample(range(64), 13)
for n in range(164):
    cluster = day.choice(hot) * 256 + day.randrange(256) if n % 5 else day.randrange(16384)
    data = pathlib.Path(sys.argv[1], f'cluster{n}')
    data.write_bytes(day.randbytes(65536))
    print(f'write -q -s {data} {cluster << 16} 64k')
PYTHON
}

{ openssl enc -aes-128-ctr -K 01 -iv 00 </dev/zero 2>/dev/null || true; } | head -c 1G >"$work/disk"
quietly checkin "$work/disk" vm
update_mirror >"$work/before"
for night in $(seq 2 "$nights"); do
  write_day "$night"
  quietly checkin --backing vm "$work/day.qcow2" vm
  if [ "$night" -gt "$keep" ]; then
    quietly remove --purge "vm@$((night - keep))"
    quietly gc
  fi
  update_mirror >"$work/after"
  echo "$night $(comm -13 "$work/before" "$work/after" | mebibytes) $(mebibytes <"$work/after")"
  mv "$work/after" "$work/before"
done | awk -v keep="$keep" -v new=10.25 '
  { printf "night %d: upload %.0f MiB, mirror %.0f MiB\n", $1, $2, $3; fflush() }
  $1 > keep + 7 { sum += $2; n++; if ($2 > worst) worst = $2; size = $3 }
  END {
    if (n) printf "mean upload %.2f MiB, for %.2f MiB of new data\n", sum / n, new
    if (n) printf "once retention has run for a week, upload / new data: mean %.1f, worst night %.1f; size / kept data: %.2f\n",
      sum / n / new, worst / new, size / (1024 + new * (keep - 1))
  }'
