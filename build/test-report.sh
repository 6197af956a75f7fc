#!/bin/sh
# test-report.sh TIMES MODULE...: summarizes the Surefire reports of the modules. Writes the wall-clock time of each test class to the file
# TIMES, and prints the slowest classes and all skipped and failed tests. Exits with status 1 if a test failed.
set -eu
times=$1
shift
mkdir -p "$(dirname "$times")"
reports=$(find "$@" -name "TEST-*.xml" 2>/dev/null || true)

# shellcheck disable=SC2086 # the paths have no spaces
awk -v times="$times" '
  function attribute(name) {
    return match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : ""
  }
  BEGIN { sorted = "sort -rn >" times; printf "" | sorted }
  /^<testsuite / {
    module = FILENAME
    sub("/target/.*", "", module)
    class = attribute("name")
    printf "%.1f\t%s\t%s\n", attribute("time"), module, class | sorted
  }
  /^  <testcase / { tests++; test = "  " module " " class " " attribute("name") }
  /^    <skipped/ {
    skips++
    reason = attribute("message")
    if (reason == "" && sub(/.*Exception: (Assumption failed: )?/, "")) reason = $0
    skipped = skipped test ": " reason "\n"
  }
  /^    <(failure|error)/ { failures++; failed = failed test "\n" }
  END {
    close(sorted)
    print "check: the slowest test classes, in seconds (all are in " times "):"
    for (i = 0; i < 10 && (getline line <times) > 0; i++) print "  " line
    if (skips) printf "check: skipped:\n%s", skipped
    if (failures) printf "check: FAILED:\n%s", failed
    printf "check: %d tests, %d failed, %d skipped\n", tests, failures, skips
    exit failures > 0
  }' $reports </dev/null
