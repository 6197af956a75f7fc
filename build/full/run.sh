#!/bin/bash
# usage: ./check --full [--list | --again] [PART...]
#
# Runs the parts of the long suites that have not passed on the current sources, and continues after a failure. A PART is a name, a group
# such as 'boot', or a quoted pattern such as 'boot/d*'. The default is all parts.
#
#   --list   prints each part's state and needs, and runs nothing
#   --again  also runs the parts that have passed
#
# A part is skipped if the machine lacks something that it needs. The exit status is 1 if a part failed, and 130 after an interruption.
# Results and logs are in target/full/PART/.
set -u
here=$(cd -- "$(dirname -- "$0")" && pwd -P)
cd "$here/../.." || exit 1
results=$PWD/target/full

names=()
declare -A needs_of sources_of command_of
# The checksum of each source, valid until the next part has run.
declare -A digests

# part NAME NEEDS SOURCES COMMAND: defines a part, as parts.sh describes.
part() {
  names+=("$1")
  needs_of[$1]=$2 sources_of[$1]=$3 command_of[$1]=$4
}

# skip REASON: ends the running part without a verdict. An exit status would not do, since a failing tool may return any.
skip() {
  echo "$*" >"$work/skipped"
  exit 1
}

# shellcheck source=/dev/null
for file in sources needs parts; do . "$here/$file.sh"; done

# checksum NAME: sets sum to a checksum of the part's command and of the code that it tests.
checksum() {
  local source text
  text=${command_of[$1]}$(declare -f "${command_of[$1]%% *}")
  for source in ${sources_of[$1]}; do
    [ -n "${digests[$source]-}" ] || digests[$source]=$(source_files "$source" | LC_ALL=C sort -u | xargs -r -d '\n' b2sum | b2sum)
    text+=${digests[$source]}
  done
  sum=$(b2sum <<<"$text")
  sum=${sum::32}
}

# record NAME CHECKSUM OUTCOME [DETAIL]
record() {
  echo "${*:2}" >"$results/$1/result.new" && mv "$results/$1/result.new" "$results/$1/result"
}

# load NAME: sets sum to the current checksum, and outcome and detail to the result for it.
load() {
  local recorded
  checksum "$1"
  outcome=new detail=
  [ -e "$results/$1/result" ] || return 0
  read -r recorded outcome detail <"$results/$1/result"
  [ "$recorded" = "$sum" ] || detail="$outcome on other sources" outcome=outdated
}

list_parts() {
  printf '%-22s %-11s %s\n' PART STATE NEEDS
  for name in "${selected[@]}"; do
    load "$name"
    # shellcheck disable=SC2086
    printf '%-22s %-11s %s\n' "$name" "$outcome" "$(describe_needs ${needs_of[$name]})"
    [ -z "$detail" ] || [ "$outcome" = passed ] || printf '%-22s (%s)\n' '' "$detail"
  done
}

# run_part NAME: runs a part that has been loaded, and sets and records its outcome and detail.
run_part() {
  local work=$results/$1 started=$SECONDS before=$sum status
  local progress=$work/progress
  mkdir -p "$work"
  case $outcome in
  new | outdated | passed) rm -f "$progress" "$work/log" ;;
  esac
  rm -f "$work/skipped"
  record "$1" "$sum" unfinished
  (
    set -e
    echo "check: $1 started at $(date '+%F %T'): ${command_of[$1]}"
    # shellcheck disable=SC2086
    provide ${needs_of[$1]}
    eval "${command_of[$1]}"
  ) >>"$work/log" 2>&1 </dev/null 9>&-
  status=$?
  digests=()
  checksum "$1"
  if [ -e "$work/skipped" ]; then
    outcome=skipped detail=$(<"$work/skipped")
  elif [ $status != 0 ]; then
    outcome=FAILED detail="status $status; see target/full/$1/log"
    tail -n 30 "$work/log" | sed 's/^/    /'
  elif [ "$sum" != "$before" ]; then
    outcome=FAILED detail='its sources changed while it ran'
    rm -f "$progress"
  else
    outcome=passed detail="$((SECONDS - started)) s, $(date +%F)"
  fi
  [ $outcome = passed ] || ! $interrupted || outcome=unfinished detail=
  record "$1" "$before" "$outcome" "$detail"
}

run_parts() {
  local passed=0 earlier=0 failed=0 skipped=0 problems=() left
  for name in "${selected[@]}"; do
    load "$name"
    if [ "$outcome" = passed ] && ! $again; then
      earlier=$((earlier + 1))
      continue
    fi
    echo "check: running $name"
    run_part "$name"
    [ "$outcome" != unfinished ] || break
    echo "check: $name $outcome ($detail)"
    case $outcome in
    passed) passed=$((passed + 1)) ;;
    skipped) skipped=$((skipped + 1)) problems+=("$name skipped: $detail") ;;
    *) failed=$((failed + 1)) problems+=("$name FAILED: $detail") ;;
    esac
    ! $interrupted || break
  done
  left=$((${#selected[@]} - passed - earlier - failed - skipped))
  echo "check: $passed passed, $earlier passed earlier, $failed failed, $skipped skipped"
  [ ${#problems[@]} = 0 ] || printf '  %s\n' "${problems[@]}"
  if $interrupted; then
    echo "check: interrupted with $left left; run the command again to resume"
    return 130
  fi
  [ $failed = 0 ]
}

# matches NAME PATTERN
matches() {
  # shellcheck disable=SC2053
  [[ $1 == $2 || $1 == ${2%/}/* ]]
}

list=false again=false patterns=()
for word; do
  case $word in
  --list) list=true ;;
  --again) again=true ;;
  --help | -h) exec sed -n '2,/^[^#]/s/^# \{0,1\}//p' "$here/run.sh" ;;
  *)
    for name in "${names[@]}"; do
      ! matches "$name" "$word" || { patterns+=("$word") && continue 2; }
    done
    echo "check: unknown part or option '$word'; see ./check --full --list" >&2
    exit 2
    ;;
  esac
done
selected=()
for name in "${names[@]}"; do
  for pattern in "${patterns[@]:-*}"; do
    ! matches "$name" "$pattern" || { selected+=("$name") && break; }
  done
done

if $list; then
  list_parts
  exit
fi

mkdir -p "$results"
exec 9>"$results/lock"
flock -n 9 || {
  echo "check: ./check --full is already running in this source tree" >&2
  exit 1
}
scratch=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-full.XXXXXX") || exit 1
trap 'rm -rf --one-file-system "$scratch"' EXIT
interrupted=false
trap 'interrupted=true' INT TERM HUP
run_parts
