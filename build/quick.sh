#!/bin/sh
# ./check --quick: compiles everything without Error Prone, and divides the cheap test classes among one JVM for each processor.
set -eu
. build/toolchain.sh
. build/prerequisites.sh
. build/environment.sh
. build/unchecked.sh

# The JUnit tags that are left out.
tags='slow variants root daemon browser kill'
# A class that needs more CPU time should be tagged slow. The limit is generous, since the first user of any code also pays for compiling it.
limit_seconds=6
work=target/quick/tests

# list LABEL: prints the words of standard input as a paragraph.
list() {
  words=$(tr '\n' ' ')
  [ -z "${words# }" ] || echo "  $1: $words" | fold -s -w 116 | sed '2,$s/^/    /'
}

print_left_out() {
  echo "check: --quick left out the formatter, Error Prone and these classes; ./check runs everything (* = only some of its tests)"
  for tag in $tags; do
    java_sources -name '*Test.java' -exec grep -H -m 1 "@Tag(\"$tag\")" {} + | sed 's|.*/||; s|\.java:@.*||; s|\.java: .*|*|' | sort |
      list "tagged $tag"
  done
}

disable_clamav_updates
# shellcheck disable=SC2086
need_jdk_and_packages $quick_packages
set_test_environment
isolate_tests
echo "check: compiling"
compile_all_modules
echo "check: testing"
test_classes | TEST_TIMEOUT=1h build/junit.sh target/quick $work "$(jvm_count 0)" -Dintarsia.quick=true \
  "-Dintarsia.excludedTags=$(echo "$tags" | tr ' ' '|')"

print_left_out
cat "$work"/*/*.results | awk -F '\t' -v limit=$limit_seconds '$1 == "time" && $3 > limit { sub(/.*\./, "", $2); print $2 }' |
  list "not tagged slow, but took over $limit_seconds CPU seconds"
build/test-report.sh $work || {
  echo "check: the logs are in target/quick/tests; to repeat a test, run ./check NAME" >&2
  exit 1
}
