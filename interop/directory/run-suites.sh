#!/bin/bash
# run-suites.sh DIR [NAMES...]: runs file system test suites in DIR. Prints a line for each, and exits with 1 if one fails.
#
# The suites are the files of suites/, all of them without NAMES. Each works in a new directory below DIR.
# LOGS keeps what they print (default: a new directory in /tmp). SECONDS_EACH ends one that takes longer (default: 3600).
set -u
here=$(cd -- "$(dirname -- "$0")" && pwd -P)
directory=$(cd -- "${1:?usage: run-suites.sh DIR [NAMES...]}" && pwd -P) || exit 2
shift
[ $# -gt 0 ] || set -- $(cd "$here/suites" && ls)
logs=${LOGS:-$(mktemp -d /tmp/suite.XXXXXX)}
limit=${SECONDS_EACH:-3600}
mkdir -p "$logs"
status=0
for name in "$@"; do
  work=$directory/suite-$name
  log=$logs/$name.log
  mkdir "$work" || exit 2
  start=$(date +%s)
  (cd "$work" && timeout "$limit" "$here/suites/$name") >"$log" 2>&1 </dev/null
  ended=$?
  [ $ended != 124 ] || echo "it takes longer than $limit s" >>"$log"
  if [ $ended = 0 ] && rm -r "$work" 2>>"$log"; then
    echo "pass  $name  $(($(date +%s) - start)) s"
  else
    echo "FAIL  $name  $(tail -n 1 "$log" | cut -c -200)  ($log)"
    rm -rf "$work"
    status=1
  fi
done
exit $status
