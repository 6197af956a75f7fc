#!/bin/sh
# search.sh [--store DIR] DISK.raw...: how fast searches answer in a store of 200 versions of these disks (GPT, ext4 at sector 4096, Debian). Each
# version changes a program, a configuration and the list of packages. The store is made in DIR, or used if it is there.
set -eu
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
intarsia=${INTARSIA_COMMAND:-$home/intarsia}
versions=200

dir=
if [ "${1-}" = --store ]; then
  store=$2
  shift 2
else
  dir=$(mktemp -d)
  trap 'rm -rf "$dir"' EXIT
  store=$dir/store
fi
if [ ! -e "$store" ]; then
  . "$home/build/toolchain.sh"
  find_jdk
  (cd "$home" && mvn -B -q -Dmaven.test.skip=true -pl benchmarks -am package)
  "$intarsia" --store "$store" init >/dev/null
  left=$#
  for disk in "$@"; do
    cp --sparse=always "$disk" "$store.raw"
    PATH=$PATH:/usr/sbin:/sbin "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+UseSerialGC \
      -cp "$home/benchmarks/target/classes:$home/benchmarks/target/lib/*" io.intarsia.benchmarks.ChangedVersions \
      "$store" "$store.raw" "$(basename "$disk" .raw)" $((versions / left))
    versions=$((versions - versions / left))
    left=$((left - 1))
    rm "$store.raw"
  done
fi

python3 - "$intarsia" "$store" <<'PYTHON'
import os, statistics, subprocess, sys, time
intarsia, store = sys.argv[1:]

def measured(*words):
    before, start = os.times(), time.monotonic()
    out = subprocess.run([intarsia, "--store", store, *words], stdout=subprocess.PIPE, check=True).stdout
    wall, after = time.monotonic() - start, os.times()
    return wall, after.children_user + after.children_system - before.children_user - before.children_system, out.count(b"\n")

def size(folder):
    return sum(os.path.getsize(os.path.join(at, name)) for at, _, names in os.walk(folder) for name in names) / 1e6

print("| command | seconds | CPU seconds | lines |")
print("|---|--:|--:|--:|")
def row(words, runs):
    results = [measured(*words) for _ in range(runs)]
    print(f"| `{' '.join(words)}` | {statistics.median(r[0] for r in results):.2f} | "
          f"{statistics.median(r[1] for r in results):.2f} | {results[0][2]} |", flush=True)

subprocess.run(["rm", "-rf", os.path.join(store, "search")], check=True)
row(["search", "libssl*"], 1)  # makes the index of files
row(["search", "--package", "openssl"], 1)  # and that of packages
row(["reindex", "--text"], 1)
for words in (["list"], ["search", "libssl*"], ["search", "/etc/*.conf"], ["search", "--setuid"], ["search", "--package", "openssl<3.0.15"],
              ["search", "--text", "PermitRootLogin"], ["search", "--text", "license"]):
    row(words, 5)
print(f"\nThe store has {size(store):.0f} MB, {size(os.path.join(store, 'search')):.0f} MB of them in its index.")
PYTHON
