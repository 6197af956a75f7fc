#!/bin/sh
# auto-commits.sh [--days N] [--commits N] [--mib N] [--run-kib N] [--old PROGRAM]: what a cluster with the default settings costs
# while a VM rewrites a scattered 5% of its disk each day. With the program of an earlier release, that one refills the database,
# runs gc and verify, and takes the live image over.
# Needs PostgreSQL, minio and qemu-img.
set -eu
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
. "$home/build/toolchain.sh"
find_jdk
(cd "$home" && mvn -B -q -Dmaven.test.skip=true -pl benchmarks -am package)
CLASSPATH="$home/benchmarks/target/classes:$home/benchmarks/target/lib/*" \
  exec python3 "$home/benchmarks/auto_commits.py" "${INTARSIA_COMMAND:-$home/intarsia}" "$JAVA_HOME/bin/java" "$@"
