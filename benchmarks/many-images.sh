#!/bin/bash
# many-images.sh STORE DISK.raw FEED [PATTERN]: the cost and the output of everyday commands in a library of 4,890 versions.
#   STORE    is created, or grown if it is smaller. The commands run in a copy, so their caches start empty in each run.
#   DISK.raw is a Debian disk with ext4 at sector 4096, such as the base of the small corpus.
#   FEED     is Debian's OSV feed, as scan --advisories takes it.
#   PATTERN  is a regular expression that selects commands, such as ^provenance.
# Set VERSIONS for another size, of at least 101.
set -euo pipefail
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
intarsia=${INTARSIA_COMMAND:-$home/intarsia}
store=$1 disk=$2 feed=$3 pattern=${4-} versions=${VERSIONS:-4890}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

grow() {
  local start=$((4096 * 512)) block
  block=$(PATH=$PATH:/usr/sbin debugfs -R 'bmap /var/lib/dpkg/status 0' "$disk?offset=$start" 2>/dev/null)
  cp --sparse=always "$disk" "$work/disk"
  # shellcheck source=build/toolchain.sh
  . "$home/build/toolchain.sh"
  find_jdk
  (cd "$home" && mvn -B -q -Dmaven.test.skip=true -pl benchmarks -am package)
  "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC \
    -cp "$home/benchmarks/target/classes:$home/benchmarks/target/lib/*" io.intarsia.benchmarks.DerivedImages \
    "$store" "$work/disk" $((start / 4096 + block)) "$versions"
}

# row LABEL WORD...: runs a command, and prints its row. Standard error counts as output.
row() {
  local label=$1 status=0 user system kibibytes lines longest
  shift
  [[ $* =~ $pattern ]] || return 0
  /usr/bin/time -q -o "$work/time" -f '%U %S %M' "$intarsia" --store "$work/store" "$@" >"$work/output" 2>&1 || status=$?
  # Status 5 is an incomplete scan.
  if [ "$status" != 0 ] && [ "$status" != 5 ]; then
    tail "$work/output" >&2
    exit "$status"
  fi
  read -r user system kibibytes <"$work/time"
  read -r lines longest < <(wc -l -L <"$work/output")
  printf '| %s | %s | %d | %d | %d |\n' "$label" "$(awk "BEGIN { printf \"%.1f\", $user + $system }")" \
    $((kibibytes / 1024)) "$lines" "$longest"
}

once() { row "\`$*\`" "$@"; }

twice() {
  row "\`$*\`, first" "$@"
  row "\`$*\`, again" "$@"
}

if [ ! -e "$store" ]; then
  "$intarsia" -q --store "$store" init
  "$intarsia" -q --store "$store" checkin "$disk" base
fi
cp -a "$store" "$work/store"
if [ "$("$intarsia" --store "$work/store" list --json | python3 -c 'import json, sys
print(sum(image["versions"] for image in json.load(sys.stdin)))')" -lt "$versions" ]; then
  grow >&2
  rm -rf "$work/store"
  cp -a "$store" "$work/store"
fi

echo '| command | CPU seconds | peak memory, MiB | lines | longest line |'
echo '|---|--:|--:|--:|--:|'
once list
once show image100
once provenance image100
once provenance base@1
once outdated
once stats
once stats image100
twice search --package 'openssl<9'
twice search 'libssl*'
once similarity image100
once gc --dry-run
once optimize --dry-run
once verify
row "\`scan image100\`" scan image100 --advisories "$feed"
row "\`scan --all\`" scan --all --advisories "$feed"
row "\`inventory\`" inventory "$work/inventory"
