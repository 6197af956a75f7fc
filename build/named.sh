#!/bin/sh
# ./check NAME... [-DPROPERTY=VALUE...]: compiles what has changed, and runs the named test classes.
set -eu
. build/toolchain.sh
. build/environment.sh
. build/unchecked.sh

tests=
for word; do
  shift
  case $word in
  -D*) set -- "$@" "$word" && continue ;;
  esac
  class=${word%%#*}
  class=${class%.java}
  found=$(java_sources -path "*/src/test/java/*" -path "*/$(echo "${class##*/}" | tr . /).java")
  [ -n "$found" ] || {
    echo "check: there is no test class '$class'" >&2
    exit 2
  }
  for file in $found; do tests="$tests$file${word#"${word%%#*}"} "; done
done

need_jdk_and_packages
set_test_environment
isolate_tests
expire_users_of_changed_types
mvn_unchecked -pl "$(echo "$tests" | sed 's|/src/test/[^ ]* |,|g')build/runner" -am -Dmaven.compiler.useIncrementalCompilation=false
printf %s "$tests" | tr ' ' '\n' | build/junit.sh target/quick target/quick/named 1 "$@"
build/test-report.sh target/quick/named
