#!/bin/sh
# test-report.sh WORK: summarizes the results of junit.sh. Writes the time of each test class to WORK/times.tsv, and prints the most
# expensive classes and all skipped and failed tests. Exits with status 1 if a test failed or none ran.
set -eu
awk -F '\t' -v times="$1/times.tsv" '
  function add(outcome, test, reason) {
    count[outcome]++
    if (outcome != "passed") list[outcome] = list[outcome] "  " test ": " substr(reason, 1, 300) "\n"
  }
  BEGIN { sorted = "sort -rn >" times; printf "" | sorted }
  FILENAME ~ /queue$/ { unfinished[$0]; next }
  $1 == "time" { printf "%6.1f\t%6.1f\t%s\n", $3, $4, $2 | sorted; classes++; delete unfinished[$2]; next }
  { add($1, $2, $3) }
  END {
    close(sorted)
    for (class in unfinished) add("failed", class, "it did not finish")
    if (classes > 10) {
      print "check: the most expensive test classes, in CPU and elapsed seconds (all are in " times "):"
      for (i = 0; i < 10 && (getline line <times) > 0; i++) print line
    }
    if (count["skipped"]) printf "check: skipped:\n%s", list["skipped"]
    if (count["failed"]) printf "check: FAILED:\n%s", list["failed"]
    printf "check: %d passed, %d failed, %d skipped\n", count["passed"], count["failed"], count["skipped"]
    if (count["skipped"] && ENVIRON["FORBID_SKIPS"]) {
      print "check: FAILED, because CI must run every test"
      exit 1
    }
    exit count["failed"] > 0 || count["passed"] + count["skipped"] == 0
  }' "$1"/*/queue "$1"/*/*.results
