#!/bin/sh
# test-report.sh TIMES RESULTS...: summarizes test results. Writes the time of each test class to the file TIMES, and prints the slowest
# classes and all skipped and failed tests. Exits with status 1 if a test failed or none ran.
#
# RESULTS are directories with Surefire's XML reports, or with the *.results files of QuickRunner, whose format is used here too.
set -eu
times=$1
shift
mkdir -p "$(dirname "$times")"

surefire_results() {
  # shellcheck disable=SC2046 # the paths have no spaces
  awk -v OFS='\t' '
    function attribute(name,   value) {
      value = match($0, " " name "=\"[^\"]*") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 3) : ""
      gsub(/&#10;|&#9;/, " ", value)
      gsub(/&quot;|&apos;/, "\047", value)
      return value
    }
    function flush() {
      if (outcome) print outcome, test, reason
      outcome = reason = ""
    }
    /^<testsuite / {
      flush()
      class = attribute("name")
      print "time", class, attribute("time")
    }
    /^  <testcase / { flush(); outcome = "passed"; test = class " " attribute("name") }
    /^    <skipped/ {
      outcome = "skipped"
      reason = attribute("message")
      if (reason == "" && sub(/.*Exception: (Assumption failed: )?/, "")) reason = $0
    }
    /^    <(failure|error)/ { outcome = "failed"; reason = attribute("message") }
    END { flush() }' $(find "$@" -name 'TEST-*.xml' 2>/dev/null) </dev/null
}

{
  surefire_results "$@"
  find "$@" -name '*.results' -exec cat {} + 2>/dev/null || true
} | awk -F '\t' -v times="$times" '
  BEGIN { sorted = "sort -rn >" times; printf "" | sorted }
  $1 == "time" { printf "%.1f\t%s\n", $3, $2 | sorted; classes++; next }
  { count[$1]++ }
  $1 != "passed" { list[$1] = list[$1] "  " $2 ": " substr($3, 1, 300) "\n" }
  END {
    close(sorted)
    if (classes > 10) {
      print "check: the slowest test classes, in seconds (all are in " times "):"
      for (i = 0; i < 10 && (getline line <times) > 0; i++) print "  " line
    }
    if (count["skipped"]) printf "check: skipped:\n%s", list["skipped"]
    if (count["failed"]) printf "check: FAILED:\n%s", list["failed"]
    printf "check: %d passed, %d failed, %d skipped\n", count["passed"], count["failed"], count["skipped"]
    if (count["skipped"] && ENVIRON["FORBID_SKIPS"]) {
      print "check: FAILED, because CI must run every test"
      exit 1
    }
    exit count["failed"] > 0 || count["passed"] + count["skipped"] == 0
  }'
