#!/bin/bash
# migration.sh SYSTEM PACKAGE.deb: migrates a guest between two hosts, while it writes to two disks without pause and the nodes keep
# committing them. MIGRATIONS shortens the ten round trips.
# shellcheck source=cluster.sh
. "$(dirname -- "$0")/cluster.sh"
# shellcheck source=guests.sh
. "$here/guests.sh"
migrations=${MIGRATIONS:-20}
disks=(vm1 vm1-data)
# The records lie behind the template's blocks, where there is room for 200,000.
first_record=65536
intarsia() { on "$1" intarsia -q "${@:2}"; }
virsh() { on "$1" virsh -q "${@:2}"; }
other() { if [ "$1" = kvm1 ]; then echo kvm2; else echo kvm1; fi; }

# The hosts share their network, their hardware and its UUID.
prepare_libvirt() {
  local root=$work/$1/root
  echo "$(address_of "$(other "$1")") $(other "$1")" >>"$root/etc/hosts"
  printf 'auth_tcp = "none"\nhost_uuid = "%s"\n' "$(cat /proc/sys/kernel/random/uuid)" >>"$root/etc/libvirt/libvirtd.conf"
  echo "migration_address = \"$(address_of "$1")\"" >>"$root/etc/libvirt/qemu.conf"
  printf '[Socket]\nListenStream=\nListenStream=%s:16509\n' "$(address_of "$1")" | put "$1" /etc/systemd/system/libvirtd-tcp.socket.d/address.conf
  on "$1" systemctl daemon-reload
  on "$1" systemctl -q stop libvirtd.service
  on "$1" systemctl -q start libvirtd-tcp.socket libvirtd.service
}

# define HOST CONSOLE SETTINGS: defines the VM, with settings for guest-init.sh.
define() {
  domain vm1 "$2" "PAUSE=0 DISKS=vda,vdb $3" "${disks[@]}" >"$work/shared/vm1.xml"
  virsh "$1" define /shared/vm1.xml
}

# boot HOST RECORD: starts the VM, which continues with that record.
boot() {
  define "$1" vm1 "OFFSET=$first_record FROM=$2"
  virsh "$1" start vm1
  keeps_writing
}

# The number of records that the guest has reported as written to both disks.
written() { awk '/^wrote [0-9]+\r$/ { count = $2 + 1 } END { print count + 0 }' "$work/shared/vm1.console"; }

keeps_writing() { eventually has_reached vm1 wrote $(($(count vm1 wrote) + 10)); }

# migrate FROM [OPTION...]
migrate() { virsh "$1" migrate --live "${@:2}" vm1 "qemu+tcp://$(other "$1")/system"; }

# has_disks HOST: whether both live images are on this host, and there are no others.
has_disks() {
  intarsia "$1" --json live | python3 -c 'import json, sys
sys.exit(sorted((each["live"], each["host"]) for each in json.load(sys.stdin)) != [(name, sys.argv[1]) for name in sys.argv[2:]])' "$1" "${disks[@]}"
}

is_in_state() { [[ $(virsh "$1" domstate --reason vm1 2>&1) = "$2"* ]]; }

# check_backup HOST RECORDS: backs up the VM, which must not take a full read of the cloned disk, and checks both disks.
check_backup() {
  intarsia "$1" backup vm1 | tee "$work/backup"
  grep -q 'vda .*only changes' "$work/backup"
  intarsia "$1" checkout vm1 /shared/vda.raw --disk vda --no-sync
  intarsia "$1" checkout vm1 /shared/vdb.raw --disk vdb --no-sync
  python3 "$here/disk.py" check "$work/shared/vda.raw" "$2" $first_record
  python3 "$here/disk.py" check-records "$work/shared/vdb.raw" "$2" $first_record
  rm "$work"/shared/vd[ab].raw
}

# records_on HOST LIVE: how many records a live image has without a gap.
records_on() {
  qemu-img convert -f raw "nbd+unix:///live/$2?socket=/proc/$(init_of "$1")/root/run/intarsia-nbd.sock" "$work/shared/resumed.raw"
  python3 "$here/disk.py" count "$work/shared/resumed.raw" $first_record
  rm "$work/shared/resumed.raw"
}

step 'install two nodes'
create_services
create_guest
for host in kvm1 kvm2; do
  create_host $host "$2"
  prepare_libvirt $host
  [ $host != kvm1 ] || intarsia kvm1 init >/dev/null
  echo "INTARSIA_OPTIONS=\"--listen $(address_of $host):8471 --commit-every 30s\"" | put $host /etc/default/intarsia-node
  on $host systemctl -q enable --now intarsia-node
done
intarsia kvm1 checkin /shared/disk.raw debian
intarsia kvm1 clone debian vm1 --size 1GiB
intarsia kvm1 clone --empty vm1-data --size 1GiB
host=kvm1
boot "$host" 0

for number in $(seq "$migrations"); do
  step "migration $number, after $(written) records"
  migrate "$host"
  host=$(other "$host")
  if [ $((number % 5)) != 2 ]; then # otherwise the next one starts during the hand-over
    keeps_writing
    eventually has_disks "$host"
    keeps_writing
  fi
done
eventually has_disks "$host"
for each in kvm1 kvm2; do on $each journalctl --no-pager --output cat --unit intarsia-node | grep 'has moved to this host'; done
check_backup "$host" "$(written)"

step 'cancel a migration'
{ migrate "$host" --bandwidth 1 || touch "$work/canceled"; } &
migration=$!
eventually is_in_state "$(other "$host")" 'paused (migrating)'
eventually virsh "$host" domjobabort vm1
wait $migration
[ -e "$work/canceled" ] || fail 'the migration was not canceled'
keeps_writing
is_in_state "$host" running
has_disks "$host"

step 'start the VM on the other host too'
# Each of its writes would destroy a record.
define "$(other "$host")" twin "OFFSET=$((first_record + 1))"
virsh "$(other "$host")" start vm1
eventually is_in_state "$(other "$host")" 'paused (I/O error)'
keeps_writing
[ "$(count twin wrote)" = 0 ] || fail 'two VMs wrote to the disks'
virsh "$(other "$host")" destroy vm1
keeps_writing
has_disks "$host"

step 'stop the VM, and start it on the other host'
virsh "$host" destroy vm1
host=$(other "$host")
boot "$host" "$(written)"
eventually has_disks "$host"
keeps_writing
check_backup "$host" "$(written)"

step 'kill the host'
kill_host "$host"
host=$(other "$host")
for disk in "${disks[@]}"; do
  eventually intarsia "$host" takeover "$disk"
done
system_records=$(records_on "$host" vm1) data_records=$(records_on "$host" vm1-data)
step "resuming with $system_records and $data_records of $(written) records"
[ "$data_records" -ge "$(written)" ] || fail 'flushed records were lost'
[[ $((system_records - data_records)) = [01] ]] || fail 'the disks are not those of one instant'
boot "$host" "$data_records"
check_backup "$host" "$(written)"
virsh "$host" destroy vm1
intarsia "$host" verify
step "passed, with $(count vm1 read) reads and $(count vm1 wrote) writes"
