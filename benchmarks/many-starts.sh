#!/bin/sh
# many-starts.sh [NODES [SECONDS [SEED]]]: simulates nodes that start the same image (1000 in 60 seconds unless said otherwise), and
# prints what the store sends and how long the starts take.
set -eu
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
. "$home/build/toolchain.sh"
find_jdk
cd "$home"
mvn -B -q -Dmaven.test.skip=true -pl benchmarks -am package
exec "$JAVA_HOME/bin/java" -Xmx1500m -XX:+UseSerialGC \
  -cp "$home/benchmarks/target/classes:$home/benchmarks/target/lib/*" io.intarsia.benchmarks.starts.ManyStarts "${1:-1000}" "${2:-60}" "${3:-1}"
