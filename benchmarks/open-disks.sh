#!/bin/sh
# open-disks.sh IMAGE.raw: reads a stored disk through the Java library as a server does, beside a check-out. The store is made in /dev/shm.
set -eu
image=$(realpath -- "$1")
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
. "$home/build/toolchain.sh"
find_jdk
cd "$home"
mvn -B -q -Dmaven.test.skip=true -pl benchmarks -am package
work=$(mktemp -d -p /dev/shm)
trap 'rm -rf "$work"' EXIT
"$home/intarsia" --store "$work/store" init
"$home/intarsia" --store "$work/store" checkin "$image" image
"$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC -Xmx420m -Xmn24m \
  -cp "$home/benchmarks/target/classes:$home/benchmarks/target/lib/*" io.intarsia.benchmarks.OpenDisks "$work/store" image "$work"
