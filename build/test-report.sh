#!/bin/sh
# test-report.sh WORK: summarizes the results of junit.sh. Writes the time of each test class to WORK/times.tsv, and prints the most
# expensive classes, the skipped tests by reason and class, and all failed tests.
# Exits with status 1 if a test failed or none ran.
set -eu
awk -F '\t' -v times="$1/times.tsv" '
  function add(outcome, test, reason) {
    count[outcome]++
    reason = substr(reason, 1, 300)
    if (outcome == "failed") failures = failures "  " test ": " reason "\n"
    if (outcome != "skipped") return
    sub(/ .*/, "", test)
    sub(/.*\./, "", test)
    skips[reason]++
    if (!skips_in[reason, test]++) skipped[reason] = skipped[reason] " " test
  }
  function print_skips(reason,   names, last, i, line) {
    print "  " reason " (" skips[reason] "):"
    last = split(skipped[reason], names, " ")
    for (i = 1; i <= last; i++) {
      line = line " " names[i] " (" skips_in[reason, names[i]] ")"
      if (length(line) > 90 || i == last) { print "   " line; line = "" }
    }
  }
  BEGIN { sorted = "sort -rn >" times; printf "" | sorted }
  FILENAME ~ /queue$/ { unfinished[$0]; next }
  $1 == "time" { printf "%6.1f\t%6.1f\t%s\n", $3, $4, $2 | sorted; classes++; delete unfinished[$2]; next }
  { add($1, $2, $3) }
  END {
    close(sorted)
    for (class in unfinished) add("failed", class, "it did not finish; its JVM hung or crashed")
    if (classes > 10) {
      print "check: the most expensive test classes, in CPU and elapsed seconds (all are in " times "):"
      for (i = 0; i < 10 && (getline line <times) > 0; i++) print line
    }
    if (count["skipped"]) print "check: skipped, with the number of tests:"
    for (reason in skips) print_skips(reason)
    if (count["failed"]) printf "check: FAILED:\n%s", failures
    printf "check: %d passed, %d failed, %d skipped\n", count["passed"], count["failed"], count["skipped"]
    if (count["skipped"] && ENVIRON["FORBID_SKIPS"]) {
      print "check: FAILED, because CI must run every test"
      exit 1
    }
    exit count["failed"] > 0 || count["passed"] + count["skipped"] == 0
  }' "$1"/*/queue "$1"/*/*.results
