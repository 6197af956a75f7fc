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

# class_path MODULE: the classes of all modules, then their libraries. Where versions differ, those of this module come first.
class_path() {
  for module in $modules; do printf '%s\n' "$PWD/$module/target/quick/test-classes" "$PWD/$module/target/quick/classes"; done
  for module in "$1" $modules; do cat "$module/target/quick/class-path" && echo; done | tr : '\n' | grep '\.jar$' | awk '!seen[$0]++'
}

# run_classes MODULES [JVM_OPTION]: runs the test classes of the modules, in the directory of the first.
run_classes() {
  first=$(echo "$1" | head -n 1)
  queue=$work/${first##*/}
  mkdir "$queue"
  (modules=$1 && java_sources -path '*/src/test/java/*Test.java') | sed 's|.*/src/test/java/||; s|\.java$||; s|/|.|g' >"$queue/classes"
  # Each JVM may take over 1 GB.
  jvms=$(nproc | awk '{ print ($1 < 8 ? $1 : 8) }')
  seq "$jvms" | xargs -P "$jvms" -I NUMBER env -C "$first" "MISSING_PROGRAMS=$queue/NUMBER.missing" \
    MALLOC_TRIM_THRESHOLD_=268435456 MALLOC_MMAP_THRESHOLD_=67108864 INTARSIA_HOST_CONFIG=/dev/null \
    timeout --foreground -k 10 1h java "@$PWD/app/cli/src/launch/compiler.options" "@$PWD/build/test-jvm.options" ${2:+"$2"} \
    -Dintarsia.quick=true "-Dintarsia.sourceSeed=$seed" -cp "$(class_path "$first" | paste -s -d :)" \
    io.intarsia.build.QuickRunner "$queue" NUMBER "$tags" 2>&1 | tee "$queue/output.log" | grep --line-buffered '^check: ' || true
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

# shellcheck disable=SC2086
need_jdk_and_packages $quick_packages
set_test_environment
isolate_tests
echo "check: compiling"
compile_all_modules
seed=$(source_seed)
rm -rf "$work"
mkdir -p "$work" interop/target
echo "check: testing with the seed $seed"
# The modules in a group have the same kind of temporary directory, and the same path to the root of the source tree.
# shellcheck disable=SC2046,SC2086
in_memory=$(grep -l 'test-jvm.tmpfs' $(printf '%s/pom.xml ' $modules) | sed 's|/pom.xml||')
run_classes "$in_memory" "$tmpfs_option"
run_classes "$(echo app/cli && echo "$modules" | grep / | grep -vxF -e app/cli -e "$in_memory")"
run_classes "$(echo "$modules" | grep -v /)"

print_left_out
cat "$work"/*/*.results | awk -F '\t' -v limit=$limit_seconds '$1 == "time" && $3 > limit { sub(/.*\./, "", $2); print $2 }' |
  list "not tagged slow, but took over $limit_seconds CPU seconds"
build/test-report.sh target/quick/times.tsv "$work" || {
  echo "check: the logs are in target/quick/tests; to repeat a test, run ./check NAME" >&2
  exit 1
}
