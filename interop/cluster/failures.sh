#!/bin/bash
# failures.sh CLUSTER.toml FAULTS [DISK.raw...]: hosts use one store at once while parts of the cluster fail.
#
# FAULTS has lines "SECONDS COMMAND": when a command of the shell breaks or mends something, counted from the start. Each host checks in
# small disks that change, and one of the DISKs; it checks out versions of all hosts and compares them; it removes versions and runs gc.
# Then each version whose check-in was confirmed must come out of a host with an empty cache, and the store must be sound.
#
# INTARSIA_COMMAND  the program; ./intarsia unless set
# HOST_COMMAND      runs a command on host %, such as "ip netns exec intarsia%" (hosts.sh makes these); a directory for each unless set
# HOSTS             how many; 4 unless set
# REST              seconds that the load goes on after the last fault; 30 unless set
set -u
[ $# -ge 2 ] || {
  sed -n '2,12s/^# \{0,1\}//p' "$0" >&2
  exit 2
}
program=${INTARSIA_COMMAND:-$(dirname -- "$0")/../../intarsia}
cluster=$1 faults=$2 hosts=$(seq "${HOSTS:-4}")
shift 2
work=$(mktemp -d)
trap 'touch "$work/stop"; kill $(jobs -p) 2>/dev/null; wait; rm -rf "$work"' EXIT
exec 4>"$work/list.lock"

# The description of the cluster for one host: only its own directory differs.
describe() {
  grep -v '^directory *=' "$cluster" | sed "s|^\[local\]|&\ndirectory = \"$work/$1\"|" >"$work/$1.toml"
  grep -q '^\[local\]' "$cluster" || printf '[local]\ndirectory = "%s"\n' "$work/$1" >>"$work/$1.toml"
}

# run HOST KIND COMMAND...: runs the program, and notes how long it took and how it ended.
run() {
  local host=$1 kind=$2 begun ended status
  shift 2
  begun=$(date +%s%3N)
  # shellcheck disable=SC2086 # a command with its arguments
  ${HOST_COMMAND:+${HOST_COMMAND//%/${host/5/1}}} "$program" --store "$work/$host.toml" "$@" 2>"$work/$host.err"
  status=$?
  ended=$(date +%s%3N)
  echo "$kind $((ended - begun)) $status $(((begun - start) / 1000)) $(grep -v 'iB/s' "$work/$host.err" | tr '\n' ' ')" >>"$work/$host.runs"
  return $status
}

# check_in HOST IMAGE DISK: a version is confirmed when the program has printed its number and ended well.
check_in() {
  local sum printed
  sum=$(sha256sum <"$3")
  printed=$(run "$1" checkin checkin "$3" "$2" --json) || return
  echo "$2@$(sed 's/.*"version":\([0-9]*\).*/\1/' <<<"$printed") ${sum%% *}" >>"$work/confirmed"
}

# Versions that were confirmed, and that nobody has begun to remove.
there() { sort "$work/confirmed" "$work/removed" | uniq -u; }

# check_out HOST VERSION SHA256
check_out() {
  local sum
  rm -f "$work/$1.back"
  if ! run "$1" checkout checkout "$2" "$work/$1.back" >/dev/null; then
    ! there | grep -qx "$2 $3" && return # removed meanwhile
    return 1
  fi
  sum=$(sha256sum <"$work/$1.back")
  [ "${sum%% *}" = "$3" ] || echo "$2 on host $1: other bytes came back" | tee -a "$work/wrong"
}

client() {
  local host=$1 round=0 version sum
  head -c 8M /dev/urandom >"$work/$host.raw"
  while [ ! -e "$work/stop" ]; do
    round=$((round + 1))
    dd if=/dev/urandom of="$work/$host.raw" bs=64K count=8 seek=$((RANDOM % 120)) conv=notrunc status=none
    check_in "$host" "small$host" "$work/$host.raw"
    [ $round != 2 ] || [ -z "${2:-}" ] || check_in "$host" "real$host" "$2"
    read -r version sum < <(there | grep -v '^real' | shuf -n 1)
    [ -z "$version" ] || check_out "$host" "$version" "$sum"
    if [ $((round % 3)) = 0 ]; then
      read -r version sum < <(there | grep "^small$host@" | head -n 1)
      echo "$version $sum" >>"$work/removed"
      run "$host" remove remove --purge "$version" >/dev/null
      run "$host" gc gc >/dev/null
    fi
  done
}

touch "$work/confirmed" "$work/removed" "$work/wrong"
for host in $hosts 5; do describe $host; done
start=$(date +%s%3N)
for host in $hosts; do
  disks=("$@")
  client $host "${disks[host - 1]:-}" &
done
while read -r second command; do
  while [ $(($(date +%s%3N) - start)) -lt $((second * 1000)) ]; do sleep 0.2; done
  echo "second $((($(date +%s%3N) - start) / 1000)): $command"
  bash -c "$command" </dev/null >/dev/null 2>"$work/fault.err" || sed 's/^/  /' "$work/fault.err"
done <"$faults"
sleep "${REST:-30}"
touch "$work/stop"
wait

printf '\n%-5s %-9s %5s %7s %9s %8s  %s\n' host command runs failed "median s" "longest" "began at second"
for host in $hosts; do
  for kind in checkin checkout remove gc; do
    grep "^$kind " "$work/$host.runs" | sort -n -k 2 | awk -v host=$host '
      { took[NR] = $2; failed += $3 != 0; begun = $4 }
      END { if (NR) printf "%-5s %-9s %5d %7d %9.1f %8.1f  %d\n", host, $1, NR, failed, took[int((NR + 1) / 2)] / 1000, took[NR] / 1000, begun }'
  done
done
echo
for host in $hosts; do # what the program said, of itself or when it failed
  awk -v host=$host '$3 != 0 || NF > 4 {
    printf "host %d, %s at second %d, status %d after %.1f s:", host, $1, $4, $3, $2 / 1000
    for (i = 5; i <= NF; i++) printf " %s", $i
    print ""
  }' "$work/$host.runs"
done

echo
while read -r version sum; do
  check_out 5 "$version" "$sum" || echo "$version is lost: $(cat "$work/5.err")" | tee -a "$work/wrong"
done < <(there)
run 5 verify verify || echo "the store is damaged" | tee -a "$work/wrong"
echo "$(there | wc -l) confirmed versions were checked, $(wc -l <"$work/removed") were removed before, $(wc -l <"$work/wrong") are wrong"
[ ! -s "$work/wrong" ]
