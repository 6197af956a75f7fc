#!/bin/bash
# live.sh [NAMES...]: runs the file system test suites in the live directory of a new store. Needs root. INTARSIA_COMMAND selects the program.
set -eu
here=$(cd -- "$(dirname -- "$0")" && pwd -P)
program=${INTARSIA_COMMAND:-$here/../../intarsia}
work=$(mktemp -d /var/tmp/intarsia-live-XXXXXX)
trap '! grep -qF " $work/live " /proc/mounts || umount -l "$work/live"; rm -rf --one-file-system "$work"' EXIT
# pjdfstest switches users.
chmod 755 "$work"
mkdir "$work/live"
export INTARSIA_STORE=$work/store LOGS=$work/logs

"$program" init >/dev/null
"$program" mount --live --allow-other --background "$work/live"
status=0
"$here/run-suites.sh" "$work/live" "$@" || { status=$? && tail -n 100 "$LOGS"/*; }
"$program" umount "$work/live"
"$program" -q verify
exit $status
