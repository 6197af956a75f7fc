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
work=$PWD/target/quick/tests

# The classes of all modules, then the libraries. Where their versions differ, the whole program's come first.
class_path() {
  for module in $modules; do printf '%s\n' "$PWD/$module/target/quick/test-classes" "$PWD/$module/target/quick/classes"; done
  for module in app/cli $modules; do cat "$module/target/quick/class-path" && echo; done | tr : '\n' | grep '\.jar$' | awk '!seen[$0]++'
}

# run_classes DIRECTORY PATTERN: runs the test classes whose paths match, in that working directory.
run_classes() {
  queue=$work/${1##*/}
  mkdir "$queue"
  java_sources -path '*/src/test/java/*Test.java' | grep -E "$2" | sed 's|.*/src/test/java/||; s|\.java$||; s|/|.|g' >"$queue/classes"
  # Each JVM reserves up to 1 GB.
  jvms=$(nproc | awk '{ print ($1 < 8 ? $1 : 8) }')
  seq "$jvms" | xargs -P "$jvms" -I NUMBER env -C "$1" "MISSING_PROGRAMS=$queue/NUMBER.missing" \
    MALLOC_TRIM_THRESHOLD_=268435456 MALLOC_MMAP_THRESHOLD_=67108864 INTARSIA_HOST_CONFIG=/dev/null \
    timeout --foreground -k 10 30m java "@$PWD/app/cli/src/launch/compiler.options" "@$PWD/build/test-jvm.options" ${tmpfs_option:+"$tmpfs_option"} \
    -Dintarsia.quick=true "-Dintarsia.sourceSeed=$seed" -cp "$(class_path | paste -s -d :)" \
    io.intarsia.build.QuickRunner "$queue" NUMBER "$tags" || echo "check: a test JVM has died; its log is in $queue" >&2
  # A JVM that dies leaves a class without a result.
  cut -f 2 "$queue"/*.results | grep -vxFf - "$queue/classes" | sed 's/.*/failed\t&\tit did not finish/' >"$queue/unfinished"
  mv "$queue/unfinished" "$queue/unfinished.results"
}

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

find_jdk
# shellcheck disable=SC2086
need_packages $quick_packages
set_test_environment
isolate_tests
echo "check: compiling"
compile_all_modules
seed=$(source_seed)
rm -rf "$work"
mkdir -p "$work" interop/target
echo "check: testing with the seed $seed"
# Tests find the source tree relative to their module, and all modules but interop are two levels down.
run_classes app/cli '^[^/]*/[^/]*/src/'
run_classes interop '^[^/]*/src/'

print_left_out
cat "$work"/*/*.results | awk -F '\t' -v limit=$limit_seconds '$1 == "time" && $3 > limit { sub(/.*\./, "", $2); print $2 }' |
  list "not tagged slow, but took over $limit_seconds CPU seconds"
build/test-report.sh target/quick/times.tsv "$work" || {
  echo "check: the logs are in target/quick/tests; to repeat a test, run ./check NAME" >&2
  exit 1
}
