#!/bin/sh
# sample-store.sh STORE [family]: makes a store for screenshots of the web UI, with 30 nights of backups of 20 VMs, or a patched family.
set -eu
class=BackupMonth
[ "${2-}" != family ] || class=SampleFamily
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
work=$(mktemp -d -p /dev/shm)
trap 'rm -rf "$work"' EXIT
PATH=$PATH:/usr/sbin
# shellcheck source=../build/toolchain.sh
. "$home/build/toolchain.sh"
find_jdk
(cd "$home" && mvn -B -q -Dmaven.test.skip=true -pl benchmarks -am package)
"$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC \
  -cp "$home/benchmarks/target/classes:$home/benchmarks/target/lib/*" "io.intarsia.benchmarks.$class" "$1" "$work"
