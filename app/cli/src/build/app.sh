#!/bin/sh
# app.sh APP JAVA JAR...: assembles the directory APP, from which a launcher runs the program in these jars.
#
#   intarsia.jar, bouncycastle.jar  the program with its libraries
#   native/                         the native libraries of SQLite and zstd, unpacked in advance, and the SHA-256 kernels if they compile
#   jvm.options, start.sh, demo.sh  start-up options and scripts
#   intarsia.aot                    the AOT cache (linked classes and method profiles) from a training run with JAVA
#   cluster.aot                     the same, plus the S3 and PostgreSQL clients
#
# If APP already has intarsia.jar, the jars stay as they are. They are the same for every architecture.
#
# JAVA_HOME must point to a JDK. APP can be moved afterwards, but the caches are valid only for JAVA and for jars with the same timestamp and size.
set -eu
app=$1 java=$2
shift 2
home=$(cd -- "$(dirname -- "$0")/../../../.." && pwd -P)
mkdir -p "$app/native"

# Every start reads a SQLite resource, and therefore the jar's directory. Bouncy Castle has three fifths of all classes and is needed only
# for encrypted stores, TLS keys and OpenPGP signatures, so it gets its own jar.
bcprov= bcpg= bcpkix= bcutil= sqlite= zstd=
for jar in "$@"; do
  shift
  case ${jar##*/} in
  bcprov-*) bcprov=$jar && continue ;;
  bcpg-*) bcpg=$jar && continue ;;
  bcpkix-*) bcpkix=$jar && continue ;;
  bcutil-*) bcutil=$jar && continue ;;
  sqlite-jdbc-*) sqlite=$jar ;;
  zstd-jni-*) zstd=$jar ;;
  esac
  set -- "$@" "$jar"
done
# These runs are too short to gain from the optimizing compiler.
merge() { "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms300m "$home/app/cli/src/build/MergeJars.java" "$@"; }

# library JAR ENTRY FILE
library() {
  (cd "$app/native" && "$JAVA_HOME/bin/jar" xf "$1" "$2" && find ./* -name '*.so' -path '*/*/*' -exec mv {} "$3" \; && rm -r "./${2%%/*}")
  [ -s "$app/native/$3" ] || {
    echo "ERROR: ${1##*/} has no library for $(uname -m)" >&2
    exit 1
  }
}

library "$sqlite" "org/sqlite/native/Linux/$(uname -m)" libsqlitejdbc.so
library "$zstd" "linux/$(uname -m | sed 's/x86_64/amd64/')" libzstd-jni.so
if [ "$(uname -m)" = x86_64 ]; then
  sh "$home/core/bytes/src/main/c/compile.sh" "$app/native/libintarsia-sha256.so" || echo "no working C compiler: using the JDK's SHA-256"
fi
if [ ! -e "$app/intarsia.jar" ]; then
  merge "$app/bouncycastle.jar" "$bcprov" "$bcpg" "$bcpkix" "$bcutil"
  merge "$app/intarsia.jar" "$@"
fi

cp "$home/app/cli/src/launch/start.sh" "$home/app/cli/src/launch/demo.sh" "$app/"
grep -hv '^#' "$home/app/cli/src/launch/jvm.options" "$home/app/cli/src/launch/compiler.options" >"$app/jvm.options"
sh "$home/app/cli/src/build/train.sh" "$app" "$java"
