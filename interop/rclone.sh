#!/bin/bash
# Mirrors an encrypted store with the commands in docs/guides/off-site.md, and restores from the mirror after each of them.
set -euo pipefail
root=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
program=${INTARSIA_COMMAND:-$root/intarsia}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
store=$work/store mirror=:local:$work/mirror
export RCLONE_CONFIG=/dev/null INTARSIA_STORE=$store INTARSIA_KEY_COMMAND="cat $work/key"
mapfile -t steps < <(grep '^rclone .*\$store' "$root/docs/guides/off-site.md")
[ ${#steps[@]} -gt 0 ]
restores() { # VERSION FILE
  rm -rf restored out.raw
  rclone copy "$mirror" restored
  mkdir -p restored/{packs,index,records,sessions,locks,tmp}
  "$program" -q --store restored checkout "$1" out.raw
  cmp "$2" out.raw
}

head -c 32 /dev/urandom | base64 >key
for n in 1 2 3; do head -c 1M /dev/urandom >$n.raw; done
cat 1.raw 2.raw >both.raw
"$program" init --encrypt >/dev/null
"$program" -q checkin both.raw disk
"$program" -q checkin 2.raw disk
for step in "${steps[@]}"; do eval "$step"; done

# gc moves the data of disk@2 to a new pack.
"$program" -q remove disk@1
"$program" -q gc
"$program" -q checkin 3.raw disk
for step in "${steps[@]}"; do
  eval "$step"
  restores disk@2 2.raw
done
restores disk@3 3.raw
"$program" --store restored verify
echo "rclone.sh: passed"
