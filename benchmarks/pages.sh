#!/bin/sh
# pages.sh [IMAGES]: how long the web pages take with 2,000 images of five versions each, beside /health, which does no work.
# Each image is outdated, takes the backups of a VM and has findings. All have the same small disk. The store is made in /dev/shm.
# pages.sh --month STORE: only makes a store to look at, with 30 nights of backups of 20 VMs.
set -eu
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
. "$home/app/cli/src/build/toolchain.sh"
find_jdk
cd "$home"
mvn -B -q -Dmaven.test.skip=true -pl benchmarks -am package
work=$(mktemp -d -p /dev/shm)
server=
trap '[ -z "$server" ] || { kill "$server"; wait "$server" || :; }; rm -rf "$work"' EXIT
PATH=$PATH:/usr/sbin
seed() {
  class=$1
  shift
  "$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC \
    -cp "$home/benchmarks/target/classes:$home/benchmarks/target/lib/*" "io.intarsia.benchmarks.$class" "$@"
}
if [ "${1:-}" = --month ]; then
  cd "$OLDPWD"
  seed BackupMonth "$2" "$work"
  exit
fi
mkdir -p "$work/tree/etc"
echo hello >"$work/tree/etc/motd"
mke2fs -q -F -t ext2 -d "$work/tree" "$work/disk" 256K >/dev/null
seed ManyImages "$work/store" "$work/disk" "${1:-2000}"

"$home/intarsia" --store "$work/store" list >/dev/null
"$home/intarsia" --store "$work/store" serve --socket "$work/socket" >/dev/null 2>&1 &
server=$!
until [ -S "$work/socket" ]; do kill -0 "$server"; sleep 0.2; done
sleep 5 # the server reads the text of the versions meanwhile

echo '| page | first view, s | median of the next five, s |'
echo '|---|--:|--:|'
for page in /health / /activity /images /backups /backups/image0 /findings /outdated /store /live '/search?q=motd' /images/base /images/base/derived /provenance/base/1; do
  for _ in 1 2 3 4 5 6; do
    curl --silent --show-error --fail --unix-socket "$work/socket" --output /dev/null --write-out '%{time_total}\n' "http://localhost$page"
  done >"$work/times"
  LC_ALL=C printf '| `%s` | %.2f | %.2f |\n' "$page" "$(head -n 1 "$work/times")" "$(tail -n 5 "$work/times" | sort -n | sed -n 3p)"
done
