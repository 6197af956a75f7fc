#!/bin/sh
# ./check: builds everything, and checks the formatting, compiler warnings and all tests.
set -eu
. build/toolchain.sh
. build/prerequisites.sh
. build/environment.sh

# select_modules MODULE...: marks the modules that a build with -Dintarsia.partial checks. The POM's program profile only compiles the others.
select_modules() {
  for module in "$@"; do mkdir -p "$module/target" && touch "$module/target/tested"; done
}

# build NAME OPTION...: runs Maven and copies its output to target/check/NAME.log. If Maven fails, it creates target/check/NAME.failed.
# A failed test does not stop the build: the report sets the exit status.
build() {
  log=target/check/$1
  shift
  touch "$log.failed"
  # Maven 3.8 gives concurrent downloads of one artifact the same temporary file, unless they cannot be resumed.
  {
    mvn -B -ntp -T 2 --fail-at-end -Daether.connector.resumeDownloads=false -Dmaven.test.failure.ignore "$@" </dev/null 2>&1 && rm "$log.failed"
  } | tee "$log.log"
}

# Repeats the errors of each failed build, which later output may have buried, and exits if there is one.
exit_if_build_failed() {
  set -- target/check/*.failed
  [ -e "$1" ] || return 0
  for failed in "$@"; do
    grep -E '^\[ERROR\]|^\[WARNING\] .*\.java' "${failed%.*}.log" | tail -n 60 >&2
    echo "check: the build FAILED; the full log is in ${failed%.*}.log" >&2
  done
  exit 1
}

echo "check: this takes 30 to 45 minutes on 2 cores; ./check --quick runs the cheap tests in a few minutes"
disable_clamav_updates
# shellcheck disable=SC2086
need_jdk_and_packages $all_packages nodejs:node npm:npm
build/javascript.sh

set_test_environment
if [ "$(id -u)" != 0 ]; then
  echo "check: without root, tests that mount disks are skipped"
elif ! can_mount; then
  echo "check: cannot mount disk images; in a container, use --privileged, or run ./check as another user to skip these tests" >&2
  exit 1
fi
isolate_tests
java --version

# Remove stale output from earlier runs.
rm -rf app/cli/target/app app/cli/target/*.jar interop/target/launcher target/check
mkdir -p target/check
for module in $modules; do rm -rf "$module/target/surefire-reports" "$module/target/tested"; done

build format spotless:check
exit_if_build_failed

seed=$(source_seed)
echo "check: the seed is $seed"
set -- -Dintarsia.assemble=true -Dspotless.check.skip "-Dintarsia.sourceSeed=$seed" "-Dtest-jvm.tmpfs=$tmpfs_option"
# Maven starts a module only after the tests of its dependencies. The two last modules have half of the work, so they run in a second build,
# which compiles its own copy of the others into target/program. A pipeline runs both builds in the foreground: with &, the tests would
# ignore SIGINT.
select_modules app/cli interop
{ build libraries "$@" -pl '!app/cli,!interop' verify >&3 3>&- | build program "$@" -Dintarsia.partial -pl interop -am verify 3>&-; } 3>&1

echo "check: to repeat a test with the same cases, run ./check NAME -Dintarsia.sourceSeed=$seed"
status=0
case ${CI:-false} in false | 0) ;; *) export FORBID_SKIPS=yes ;; esac
# shellcheck disable=SC2046,SC2086
build/test-report.sh target/test-times.tsv $(printf '%s/target/surefire-reports ' $modules) || status=$?
[ $status = 0 ] || print_missing_programs
exit_if_build_failed
exit $status
