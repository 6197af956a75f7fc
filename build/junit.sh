#!/bin/sh
# junit.sh TARGET WORK JVMS [JVM_OPTION...]: divides test classes among JVMS processes. Standard input has the source file of one class
# on each line, optionally followed by #METHOD. The compiled classes and the file class-path are in MODULE/TARGET.
#
# The results, for test-report.sh, go into the directory WORK. So does the tests' own output, unless there is only one process.
# WORK/reports has the results as JUnit XML.
set -eu
# A new mount namespace, such as an edit's, keeps its copies of other tests' mounts, and so their disks busy, unless unmounts
# propagate to it. systemd arranges that, but containers do not. Intarsia's own directory stays private, because Intarsia must cope.
if [ -z "${SHARED_MOUNTS-}" ] && unshare --mount true 2>/dev/null; then
  # shellcheck disable=SC2016
  SHARED_MOUNTS=1 exec unshare --mount --propagation slave sh -ec '
    mount --make-rshared /
    mount -t tmpfs -o mode=700,X-mount.mkdir=0700 --make-private tmpfs /run/intarsia-mounts
    exec "$0" "$@"' "$0" "$@"
fi
target=$1 jvms=$3
rm -rf "$2"
mkdir -p "$2" interop/target
work=$(realpath "$2")
shift 3
cat >"$work/sources"

# prepare QUEUE: queues the classes on standard input.
prepare() {
  queue=$work/$1
  mkdir "$queue"
  tee "$queue/sources" | sed 's|.*/src/test/java/||; s|\.java||; s|/|.|g' >"$queue/queue"
  # Where the versions of a library differ, that of app/cli comes first.
  for module in $(sed 's|/src/test/.*||' "$queue/sources" | sort -u) build/runner; do
    echo "$PWD/$module/$target/test-classes:$PWD/$module/$target/classes:$(cat "$module/$target/class-path")"
  done | tr : '\n' | sed 's|/intarsia-[^/]*-tests\.jar$|/test-classes|; s|/intarsia-[^/]*\.jar$|/classes|' | awk '!seen[$0]++' >"$queue/entries"
  # A JVM would look for each class in the directory of every module.
  grep 'classes$' "$queue/entries" | while read -r classes; do [ ! -d "$classes" ] || cp -Rlf "$classes" "$queue"; done
  echo "-cp \"$queue/test-classes:$queue/classes:$(grep '\.jar$' "$queue/entries" | paste -s -d :)\"" >"$queue/options"
}
grep '^interop/' "$work/sources" | prepare interop
grep -v '^interop/' "$work/sources" | prepare modules

# The tests get the same environment variables as under Surefire.
# shellcheck disable=SC2046
export work jvms $(sed -n '/<environmentVariables>/,/<\/environmentVariables>/s|^ *<\([A-Z_]*\)>\([^$<]*\)</.*|\1=\2|p' pom.xml)
# Both queues start at once. When one is done, further JVMs join the other. With & instead of xargs, the tests would ignore SIGINT.
# shellcheck disable=SC2016
for number in $(seq "$jvms"); do printf '%s\n' "interop/$number" "modules/$number"; done | xargs -P "$jvms" -I '{jvm}' sh -c '
  queue=$work/${0%/*}
  [ -s "$queue/queue" ] || exit 0
  case $0 in interop/*) cd interop ;; *) cd app/cli ;; esac
  [ "$jvms" = 1 ] || exec 2>"$work/$0.log"
  until MISSING_PROGRAMS=$work/$0.missing "$@" "@$queue/options" io.intarsia.build.TestRunner "$queue" "${0#*/}"; do
    case $? in 75 | 76) ;; *) exit 1 ;; esac # TestRunner.RESTART, Watchdog.HUNG
  done' '{jvm}' \
  timeout --foreground -k 10 "${TEST_TIMEOUT:-0}" "$JAVA_HOME/bin/java" "@$PWD/app/cli/src/launch/compiler.options" "@$PWD/build/test-jvm.options" \
  "-Djava.io.tmpdir=${TEST_TMPDIR:-/tmp}" "$@" || printf 'failed\ta test JVM\tit ended abnormally\n' >"$work/modules/jvm.results"
