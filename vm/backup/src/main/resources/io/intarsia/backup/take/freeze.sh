# freeze.sh URI UUID DIRECTORY SECONDS: freezes the guest's file systems, and thaws them at end of input or after SECONDS.
# It prints one line after the freeze and one after the thaw. It outlives the backup for as long as the guest may be frozen.
uri=$1 vm=$2 directory=$3 seconds=$4
trap '' HUP INT TERM PIPE

# Call it in a subshell, which it replaces: a hung virsh must not keep the lock if this script is killed.
v() { exec virsh --quiet --connect "$uri" "$@" </dev/null 2>&1 >/dev/null 9>&-; }
report() { printf '%s\n' "$*" | tr '\n' ' ' && echo; }
# A frozen guest agent refuses these queries.
is_thawed() { { (v domtime "$vm") || (v domhostname "$vm" --source agent); } >/dev/null; }

exec 9>"$directory/intarsia-freeze.lock"
if ! flock -w 5 9; then
  report failed "the guest agent has not responded since an earlier backup"
  report thawed
  exit
fi

if error=$(v domfsfreeze "$vm"); then report frozen; else report failed "$error"; fi
timeout -s KILL "$seconds" cat >/dev/null 9>&-
case $? in
0) result=thawed ;;
124 | 137) result="lapsed the backup did not begin within $seconds seconds" ;;
*) result="lapsed the backup was interrupted" ;;
esac

if error=$(v domfsthaw "$vm"); then
  report "$result"
elif is_thawed; then
  report lapsed "$error"
else
  report stuck "$error"
  # libvirt deletes the directory when the VM stops.
  while [ -d "$directory" ] && ! (v domfsthaw "$vm") >/dev/null && ! is_thawed; do sleep 2; done
fi
