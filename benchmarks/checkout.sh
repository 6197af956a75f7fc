#!/usr/bin/env bash
# checkout.sh DISK.raw [ROUNDS]: a check-out of the disk against `cp --sparse=always` and `sync`, in turn, with their input in the
# page cache. Prints the medians of ROUNDS (5). Needs GNU time. The store and the copies are in TMPDIR (/var/tmp).
set -euo pipefail
intarsia=${INTARSIA_COMMAND:-$(dirname -- "$0")/../intarsia}
disk=$1 rounds=${2:-5}
work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-checkout.XXXXXX")
trap 'rm -rf "$work"' EXIT
export INTARSIA_STORE=$work/store

# measure NAME INPUT COMMAND...
measure() {
  rm -f "$work/out.raw"
  sync
  find "$2" -type f -exec cat {} + >/dev/null
  command time -a -o "$work/$1" -f '%e %U %S %M' "${@:3}"
}

# median NAME EXPRESSION: of an awk expression over the columns of GNU time.
median() {
  awk "{ print $2 }" "$work/$1" | sort -g | awk '{ all[NR] = $1 } END { print (all[int((NR + 1) / 2)] + all[int(NR / 2) + 1]) / 2 }'
}

# shellcheck disable=SC2016 # awk's fields
row() { printf '| %s | %.2f | %.2f | %.0f |\n' "$2" "$(median "$1" '$1')" "$(median "$1" '$2 + $3')" "$(median "$1" '$4 / 1024')"; }

"$intarsia" -q init >/dev/null
"$intarsia" -q checkin "$disk" image >/dev/null
for _ in $(seq "$rounds"); do
  # shellcheck disable=SC2016 # the inner shell's arguments
  measure copy "$disk" sh -c 'cp --sparse=always "$0" "$1" && sync "$1"' "$disk" "$work/out.raw"
  measure checkout "$work/store" "$intarsia" -q checkout image "$work/out.raw" >/dev/null
done
cmp "$disk" "$work/out.raw"
printf '| | time, s | CPU time, s | peak memory, MiB |\n|---|--:|--:|--:|\n'
row copy "\`cp --sparse=always\` and \`sync\`"
row checkout "\`checkout\`"
awk -v ours="$(median checkout "\$1")" -v copy="$(median copy "\$1")" 'BEGIN { printf "| ratio | %.2f | | |\n", ours / copy }'
