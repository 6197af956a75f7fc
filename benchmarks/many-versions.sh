#!/bin/sh
# many-versions.sh [age|history]: what many versions cost. Without an argument, both parts run. The stores are made in /dev/shm.
#   age      a small check-in, list and backups in a store of 100,000 versions, records and packs (900 MB), and in a store of one.
#            The check-in may take 1.5 times as long.
#   history  listing, removing and gc in a store of 10,000 versions (10 images of 1,000 versions of a disk of 256 KiB, one block
#            changed each time; 300 MB).
set -eu
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
. "$home/build/toolchain.sh"
find_jdk
cd "$home"
mvn -B -q -Dmaven.test.skip=true -pl benchmarks -am package
work=$(mktemp -d -p /dev/shm)
trap 'rm -rf "$work"' EXIT
intarsia=${INTARSIA_COMMAND:-$home/intarsia}
"$intarsia" --version >/dev/null

# seed CLASS ARGUMENT...
seed() {
  class=$1
  shift
  "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC \
    -cp "$home/benchmarks/target/classes:$home/benchmarks/target/lib/*" "io.intarsia.benchmarks.$class" "$@"
}

# compared WORD...: the medians of five runs in each store, and their ratios. The disk gets a new 4 KiB block before each pair of runs.
compared() {
  rm -f "$work/young.times" "$work/old.times"
  for _ in 1 2 3 4 5; do
    dd if=/dev/urandom of="$work/disk" bs=4k count=1 seek=2000 conv=notrunc status=none
    for store in young old; do
      /usr/bin/time -a -o "$work/$store.times" -f '%e %U %S' "$intarsia" --store "$work/$store" "$@" >/dev/null
    done
  done
  for store in young old; do
    awk '{ print $1 }' "$work/$store.times" | sort -n | sed -n 3p
    awk '{ print $2 + $3 }' "$work/$store.times" | sort -n | sed -n 3p
  done | xargs | awk -v command="$1" \
    '{ printf "%s: %.2f s / %.2f s = %.2f, CPU %.2f s / %.2f s = %.2f\n", command, $3, $1, $3 / $1, $4, $2, $4 / $2 }'
}

age() {
  mkdir "$work/tree"
  head -c 1000000 /dev/urandom >"$work/tree/file"
  PATH=$PATH:/usr/sbin mke2fs -q -t ext4 -d "$work/tree" "$work/disk" 8M >/dev/null
  seed AgedStore "$work/young" "$work/disk" 1 1
  seed AgedStore "$work/old" "$work/disk" 10 10000
  echo "100,000 versions / one version"
  compared checkin "$work/disk" image1
  compared list
  compared backups
  rm -rf "$work/young" "$work/old"
}

# measured WORD...: the command, its time and its memory.
measured() {
  printf '%s: ' "$*"
  /usr/bin/time -f '%e s, CPU %U + %S s, %M KB' "$intarsia" --store "$work/store" "$@" 2>&1 >/dev/null | tail -n 1
}

history() {
  seed ManyVersions "$work/store" 10 1000
  measured list
  measured versions image3
  measured stats
  measured stats
  measured stats image3
  measured refresh --all
  measured gc --dry-run
  measured remove image1 --keep-last 300 --purge
  measured gc
  measured gc
  measured list
}

[ "${1-age}" != age ] || age
[ "${1-history}" != history ] || history
