# shellcheck shell=bash
# Sourced by the tests in this directory. They change the system, so they run only in namespaces.sh and confined.sh.
set -eu
[[ $(hostname) = debian13 && $PWD = /opt/tests ]] || {
  echo "run this script through namespaces.sh or confined.sh" >&2
  exit 2
}

fail() {
  echo "${0##*/}: $*" >&2
  exit 1
}

# expect STATUS PATTERN COMMAND...: leaves the output in $output
expect() {
  local wanted=$1 pattern=$2 status=0
  shift 2
  output=$("$@" 2>&1 </dev/null) || status=$?
  { [ $status = "$wanted" ] && grep -qE -- "$pattern" <<<"$output"; } || fail "$* exited with $status: $output"
  echo "ok: $*"
}
