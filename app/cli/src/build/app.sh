#!/bin/sh
# app.sh APP JAVA JAR...: makes the directory APP, from which a launcher runs the program of these jars.
#
#   intarsia.jar, bouncycastle.jar  the program with its libraries
#   native/                         the native libraries of SQLite and zstd, so that no start unpacks them
#   jvm.options, start.sh, demo.sh  how it is started
#   intarsia.aot                    classes parsed and linked, and method profiles, from a rehearsal of real commands with JAVA
#   cluster.aot                     the same with the clients of S3 and PostgreSQL
#
# JAVA_HOME names a JDK. APP may be moved afterwards, but the JVM takes the caches only from JAVA, and with jars of the same time and size.
set -eu
app=$1 java=$2
shift 2
home=$(cd -- "$(dirname -- "$0")/../../../.." && pwd -P)
mkdir -p "$app/native"

# Each start reads a file of SQLite's out of a jar, and first the jar's directory: three fifths of all classes are those of Bouncy Castle,
# which only encrypted stores need.
bouncycastle= sqlite= zstd=
for jar in "$@"; do
  shift
  case ${jar##*/} in
  bcprov-*) bouncycastle=$jar ;;
  sqlite-jdbc-*) sqlite=$jar ;;
  zstd-jni-*) zstd=$jar ;;
  esac
  [ "$jar" = "$bouncycastle" ] || set -- "$@" "$jar"
done
"$JAVA_HOME/bin/java" "$home/app/cli/src/build/MergeJars.java" "$app/bouncycastle.jar" "$bouncycastle"
"$JAVA_HOME/bin/java" "$home/app/cli/src/build/MergeJars.java" "$app/intarsia.jar" "$@"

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

cp "$home/app/cli/src/launch/start.sh" "$home/app/cli/src/launch/demo.sh" "$app/"
grep -hv '^#' "$home/app/cli/src/launch/jvm.options" "$home/app/cli/src/launch/compiler.options" >"$app/jvm.options"
sh "$home/app/cli/src/build/rehearse.sh" "$app" "$java"
