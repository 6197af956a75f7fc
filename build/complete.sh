#!/bin/sh
# ./check [--only lint|modules|interop]: builds everything, and checks the formatting, compiler warnings, scripts and all tests.
set -eu
. build/toolchain.sh
. build/prerequisites.sh
. build/environment.sh
only=${1-} work=target/check launcher=$PWD/interop/target/launcher

# timed NAME COMMAND...: records the command's CPU time and elapsed time. If it fails, this creates target/check/NAME.failed.
timed() (
  name=$1 started=$(date +%s)
  shift
  "$@" || touch "$work/$name.failed"
  times >"$work/$name.times"
  awk -F '[ms ]+' -v name="$name" -v elapsed=$(($(date +%s) - started)) \
    'END { printf "%6d\t%6d\t%s\n", 60 * ($1 + $3) + $2 + $4, elapsed, name }' "$work/$name.times" >>$work/phases.tsv
)

# phase NAME COMMAND...: runs the command unless another has failed. Its output goes to target/check/NAME.log, and its errors are shown.
phase() {
  ! has_failed || return 0
  echo "check: starting the phase '$1'"
  timed "$@" >"$work/$1.log" 2>&1 </dev/null
  [ -e "$work/$1.failed" ] || return 0
  grep -B 20 -A 1000 '^Full thread dump' "$work/$1.log" ||
    { grep -E '^\[ERROR\]|^\[WARNING\] .*\.java' "$work/$1.log" || cat "$work/$1.log"; } | tail -n 60
  echo "check: the phase '$1' FAILED; the full log is in $work/$1.log"
} >&2

has_failed() { [ -n "$(find $work -maxdepth 1 -name '*.failed')" ]; }

lint() {
  [ "${only:-lint}" = lint ] || return 0
  # The tests wait for the compiler, so it has priority. In this subshell, $$ would be the parent.
  renice -n 15 -p "$(exec sh -c 'echo $PPID')" >/dev/null
  phase scripts build/scripts.sh
  phase javascript build/javascript.sh
  phase format maven spotless:check
}

compile() {
  [ "$only" != lint ] || return 0
  "$JAVA_HOME/bin/javac" -d $work/plugins build/SharedPlugins.java
  MAVEN_OPTS="$MAVEN_OPTS -Xbootclasspath/a:$work/plugins"
  phase compile maven -P checked -T 2 -DskipTests -Dspotless.check.skip -Dmaven.compiler.forceLegacyJavacApi \
    verify dependency:build-classpath -Dmdep.outputFile=target/checked/class-path
  phase launcher interop/launcher.sh "$launcher"
}

case $only in
'') echo "check: this takes about 30 minutes on 2 cores; ./check --quick runs the cheap tests in a few minutes" ;;
lint) all_packages= ;;
esac
[ "${only:-lint}" != lint ] || need_node
disable_clamav_updates
# shellcheck disable=SC2086
need_jdk_and_packages $all_packages shellcheck:shellcheck flake8:flake8 mypy:mypy
set_test_environment
case ${CI:-false} in false | 0) ;; *) export FORBID_SKIPS=yes ;; esac
if [ "$only" != lint ] && ! can_mount; then
  echo "check: the tests that mount disks will be skipped. They need root, loop devices and FUSE; in a container, use --privileged"
  [ -z "${FORBID_SKIPS-}" ] || { echo "check: FAILED, because CI must run every test" >&2 && exit 1; }
fi
"$JAVA_HOME/bin/java" --version

# Remove stale output from earlier runs.
rm -rf app/cli/target/checked/app app/cli/target/checked/*.jar "$launcher" $work
mkdir -p $work
# The modules form a long chain, which leaves a processor free for the linters. A pipeline runs both in the foreground.
lint | compile
! has_failed || exit 1

if [ "$only" != lint ]; then
  isolate_tests
  echo "check: testing; the logs are in $work/tests, and JUnit XML in $work/tests/reports"
  case $only in interop) modules=interop ;; modules) modules=$(echo "$modules" | grep -vx interop) ;; esac
  # Many tests wait for other processes, so there are more JVMs than processors.
  test_classes | timed tests env TEST_TIMEOUT=2h build/junit.sh target/checked $work/tests "$(jvm_count 2)" \
    "-Dintarsia.program=$launcher/intarsia" "-Dintarsia.sha256.library=$launcher/native/libintarsia-sha256.so"
fi
echo "check: the phases, in CPU and elapsed seconds (the linters run beside the compiler):"
cat $work/phases.tsv
[ "$only" = lint ] || build/test-report.sh $work/tests
! has_failed
