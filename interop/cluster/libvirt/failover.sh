#!/bin/bash
# failover.sh SYSTEM PACKAGE.deb: kills PostgreSQL while a guest on each of two hosts reads and writes, and promotes its synchronous
# standby as cluster.md describes. The cluster must carry on without a restart or a repair.
# shellcheck source=cluster.sh
. "$(dirname -- "$0")/cluster.sh"
# shellcheck source=guests.sh
. "$here/guests.sh"
cache_size=
database_hosts+=,$standby_address
intarsia() { on "$1" intarsia -q "${@:2}"; }

# The number of records that each version must have.
declare -A committed
round=0
commit_both() {
  round=$((round + 1))
  for n in 1 2; do
    committed[web$n@$round]=$(count vm$n wrote)
    intarsia kvm$n commit vm$n web$n
  done
}

# has_disks HOST: whether that host sees each live image in use on its own host, and no others.
has_disks() {
  intarsia "$1" --json live | python3 -c 'import json, sys
found = sorted((each["live"], each["host"], bool(each["usedBy"])) for each in json.load(sys.stdin))
sys.exit(found != [("vm1", "kvm1", True), ("vm2", "kvm2", True)])'
}

node_processes() { for host in kvm1 kvm2; do node_process $host; done; }

step 'install a primary, a standby and two nodes'
create_services
create_standby
create_guest
for host in kvm1 kvm2; do create_host $host "$2"; done
intarsia kvm1 init >/dev/null
intarsia kvm1 checkin /shared/disk.raw debian
for n in 1 2; do
  start_node kvm$n
  intarsia kvm$n clone debian vm$n
  start_vm kvm$n vm$n
done
nodes=$(node_processes)

step 'commit, and kill the primary'
is_replicating
commit_both
kill_primary
sleep 100 # locks expire after 30 seconds, and sessions after 90
keeps_reading vm1 vm2

step 'promote the standby'
promote_standby
! intarsia kvm2 takeover vm1 2>"$work/takeover" || fail 'another host took the disk of a running VM'
grep 'on host kvm1' "$work/takeover"
for host in kvm1 kvm2; do eventually has_disks $host; done
keeps_working vm1 vm2

step 'commit, and start a new VM from that version on the other host'
commit_both
intarsia kvm2 clone web1 vm3
start_vm kvm2 vm3

step 'compare all versions'
keeps_working vm1 vm2
for n in 1 2; do on kvm$n virsh -q destroy vm$n; done
commit_both
for version in "${!committed[@]}"; do
  intarsia kvm2 checkout "$version" /shared/web.raw --no-sync
  check_disk web.raw "${committed[$version]}"
done
intarsia kvm1 verify
[ "$(node_processes)" = "$nodes" ] || fail 'a node was restarted'
step "passed, with $(count vm1 wrote) and $(count vm2 wrote) writes"
