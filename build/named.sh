#!/bin/sh
# ./check NAME... [-DPROPERTY=VALUE...]: compiles what has changed, and runs the named test classes.
set -eu
. build/toolchain.sh
. build/environment.sh
. build/unchecked.sh

tests= tested=
for word; do
  shift
  case $word in
  -D*) set -- "$@" "$word" && continue ;;
  esac
  class=${word%%#*}
  class=${class%.java}
  found=$(java_sources -path "*/src/test/java/*" -path "*/$(echo "${class##*/}" | tr . /).java" | sed 's|/src/test/.*||')
  [ -n "$found" ] || {
    echo "check: there is no test class '$class'" >&2
    exit 2
  }
  tests=$tests,${word##*/} tested="$tested $found"
done
# shellcheck disable=SC2086
tested=$(printf '%s\n' $tested | sort -u)

need_jdk_and_packages maven:mvn
set_test_environment
isolate_tests
expire_users_of_changed_types
for module in $tested; do rm -rf "$module/target/quick/surefire-reports"; done
mvn_unchecked -pl "$(echo "$tested" | paste -s -d ,)" -am -Dmaven.compiler.useIncrementalCompilation=false -DskipTests=false -DforkCount=1 \
  "-Dtest=${tests#,}" -Dsurefire.failIfNoSpecifiedTests=false -Dmaven.test.failure.ignore \
  "-Dtest-jvm.tmpfs=$tmpfs_option" "-Dintarsia.sourceSeed=$(source_seed)" "$@" test
# shellcheck disable=SC2046,SC2086
build/test-report.sh target/quick/times.tsv $(printf '%s/target/quick/surefire-reports ' $tested) || {
  print_missing_programs
  exit 1
}
