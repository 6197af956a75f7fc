#!/bin/sh
# pages.sh [IMAGES]: how long the web pages take with 2,000 images of five versions each, beside /health, which does no work.
# Each image is outdated, takes the backups of a VM and has findings. All have the same small disk. The store is made in /dev/shm.
# pages.sh --many STORE: only makes that store.
# pages.sh --store STORE: measures a copy of such a store. With INTARSIA_COMMAND, nothing is built.
# pages.sh --month STORE: only makes a store to look at, with 30 nights of backups of 20 VMs.
# Target: at most 0.5 s for each page.
set -eu
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
intarsia=${INTARSIA_COMMAND:-$home/intarsia}
work=$(mktemp -d -p /dev/shm)
server=
trap '[ -z "$server" ] || { kill "$server"; wait "$server" || :; }; rm -rf "$work"' EXIT
PATH=$PATH:/usr/sbin
seed() {
  . "$home/build/toolchain.sh"
  find_jdk
  (cd "$home" && mvn -B -q -Dmaven.test.skip=true -pl benchmarks -am package)
  class=$1
  shift
  "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC \
    -cp "$home/benchmarks/target/classes:$home/benchmarks/target/lib/*" "io.intarsia.benchmarks.$class" "$@"
}
# many STORE IMAGES
many() {
  mkdir -p "$work/tree/etc"
  echo hello >"$work/tree/etc/motd"
  mke2fs -q -F -t ext2 -d "$work/tree" "$work/disk" 256K >/dev/null
  seed ManyImages "$1" "$work/disk" "$2"
}
case ${1:-} in
--month) seed BackupMonth "$2" "$work"; exit ;;
--many) many "$2" 2000; exit ;;
--store) cp -a "$2" "$work/store" ;;
*) many "$work/store" "${1:-2000}" ;;
esac

"$intarsia" --store "$work/store" list >/dev/null
"$intarsia" --store "$work/store" serve --socket "$work/socket" >/dev/null 2>&1 &
server=$!
until [ -S "$work/socket" ]; do kill -0 "$server"; sleep 0.2; done

view() { curl --silent --show-error --fail --unix-socket "$work/socket" --output /dev/null --write-out '%{time_total}\n' "http://localhost$1"; }
echo '| page | first view, s | median of the next five, s | after a change, s |'
echo '|---|--:|--:|--:|'
changes=0
set -f
for page in / /images $(printf '/images?sort=%s ' system version size exclusive published changed owner) /backups /backups/image0 \
  /images/image0 /images/image0/1 /images/base /images/base/derived /provenance/base/1 /store /activity /jobs /removed /findings \
  /outdated /live '/search?q=motd' /manual/docs/README.md /health; do
  for _ in 1 2 3 4 5 6; do view "$page"; done >"$work/times"
  changes=$((changes + 1))
  "$intarsia" --store "$work/store" label base "change=$changes" >/dev/null
  changed=$(view "$page")
  LC_ALL=C printf '| `%s` | %.2f | %.2f | %.2f |\n' "$page" "$(head -n 1 "$work/times")" "$(tail -n 5 "$work/times" | sort -n | sed -n 3p)" "$changed"
done
