#!/bin/bash
# guide.sh SYSTEM PACKAGE.deb: sets up an encrypted cluster as cluster.md and nodes.md describe, and disturbs it while a guest
# reads and writes. OUTAGE_SECONDS shortens the five minutes without the bucket.
# shellcheck source=cluster.sh
. "$(dirname -- "$0")/cluster.sh"
# shellcheck source=guests.sh
. "$here/guests.sh"
key=/etc/intarsia/cluster.key
outage=${OUTAGE_SECONDS:-300}
intarsia() { on kvm1 intarsia -q --key-file $key "$@"; }
through_server() { on kvm1 intarsia -q --store unix:/run/intarsia/socket "$@"; }

check_server() {
  eventually on kvm1 test -S /run/intarsia/socket
  head -c 1M /dev/urandom >"$work/shared/$1.raw"
  through_server checkin "/shared/$1.raw" "$1"
  intarsia checkout "$1" "/shared/$1.out"
  cmp "$work/shared/$1".{raw,out}
}

# The number of records that each version of the image 'web' must have.
committed=()
commit() {
  committed+=("$(count vm1 wrote)")
  intarsia commit vm1 web
}

reads_wait() {
  local reads
  reads=$(count vm1 read)
  eventually has_reached vm1 wrote $(($(count vm1 wrote) + 5))
  [ "$(count vm1 read)" = "$reads" ]
}

step 'install a node and a server'
create_services
create_guest
create_host kvm1 "$2"
head -c 32 /dev/urandom | base64 | put kvm1 $key 600
intarsia init --encrypt >/dev/null
intarsia checkin /shared/disk.raw debian
printf '%s\n' "INTARSIA_OPTIONS=\"--listen $(address_of kvm1):8471\"" INTARSIA_KEY_FILE=$key | put kvm1 /etc/default/intarsia-node
echo INTARSIA_KEY_FILE=$key | put kvm1 /etc/default/intarsia
on kvm1 systemctl -q enable --now intarsia-node intarsia
[ "$(on kvm1 stat -c '%U %a' /run/intarsia-nbd.sock)" = 'libvirt-qemu 600' ]
intarsia clone debian vm1
start_vm kvm1 vm1
check_server first

step 'restart the node, and kill it'
on kvm1 systemctl restart intarsia-node
keeps_working vm1
on kvm1 systemctl kill --signal KILL --kill-whom main intarsia-node
keeps_working vm1
node=$(node_process kvm1)

step 'upgrade the package, and try to remove it'
install_package kvm1 "$2"
! on kvm1 dpkg --remove intarsia || fail 'the package was removed while a VM was running'
keeps_working vm1
check_server second

step 'replace the S3 key'
stop_bucket
secret_key='second-secret'
start_bucket
eventually reads_wait
write_cluster_file kvm1
on kvm1 systemctl reload intarsia
keeps_working vm1
check_server third

step "stop the bucket for $outage seconds"
stop_bucket
eventually reads_wait
sleep "$outage"
reads_wait
start_bucket
keeps_working vm1

step 'restore an older dump of the database'
commit
postgres pg_dump --format custom intarsia >"$work/dump"
keeps_working vm1
commit
postgres dropdb --force intarsia
postgres createdb --owner intarsia intarsia
postgres pg_restore --single-transaction --dbname intarsia "$work/dump"
sleep 75 # the node refreshes its copy of the database every minute
keeps_reading vm1
intarsia repair
commit

step 'lose the database'
postgres dropdb --force intarsia
postgres createdb --owner intarsia intarsia
sleep 75
keeps_reading vm1
intarsia repair
commit
keeps_working vm1
check_server fourth
[ "$(node_process kvm1)" = "$node" ] || fail 'the node was restarted'

step 'restart the node while a read waits for the bucket'
stop_bucket
sleep 20
cache_size=2GiB
write_cluster_file kvm1
on kvm1 timeout 80 systemctl stop intarsia-node
on kvm1 systemctl start intarsia-node
start_bucket
keeps_working vm1

step 'reboot the host without the database and the bucket'
intarsia cache fill --size 1GiB
on kvm1 virsh -q autostart vm1
echo ON_SHUTDOWN=suspend | put kvm1 /etc/default/libvirt-guests
stop_bucket
shut_down_host kvm1 # QEMU flushes the disk to suspend the guest, which needs the database
stop_database
grep -aE 'Stopped .*libvirt-guests|Stopping .*intarsia-node' "$work/kvm1/console" | tr -d '\n' | grep -q 'libvirt-guests.*intarsia-node'
boot_host kvm1
keeps_reading vm1
[ "$(grep -cw '^wrote 0' "$work/shared/vm1.console")" = 1 ] || fail 'the guest was not resumed'
start_database
start_bucket
keeps_working vm1

step 'compare all versions, and remove the package'
on kvm1 virsh -q destroy vm1
commit
for index in "${!committed[@]}"; do
  intarsia checkout "web@$((index + 1))" /shared/web.raw --no-sync
  check_disk web.raw "${committed[index]}"
done
intarsia verify
check_server fifth
on kvm1 dpkg --purge intarsia
on kvm1 test ! -e /run/intarsia-nbd.sock -a ! -e /run/intarsia-secrets
step "passed, with $(count vm1 read) reads and $(count vm1 wrote) writes"
