#!/bin/bash
# upgrade.sh SYSTEM OLD.deb NEW.deb: upgrades two hosts of the last release one after the other, as upgrading.md describes, while a guest
# on each reads and writes. Both hosts commit at every stage. At the end, the database is recovered from the bucket.
# shellcheck source=cluster.sh
. "$(dirname -- "$0")/cluster.sh"
# shellcheck source=guests.sh
. "$here/guests.sh"
old=$2 new=$3

declare -A committed
round=0
commit_both() {
  round=$((round + 1))
  keeps_working vm1 vm2
  for n in 1 2; do
    committed[web$n@$round]=$(count vm$n wrote)
    on kvm$n intarsia -q commit vm$n web$n
  done
}

# check_version HOST NAME@V
check_version() {
  on "$1" intarsia -q checkout "$2" /shared/web.raw --no-sync
  check_disk web.raw "${committed[$2]}"
}

upgrade() {
  step "upgrade $1"
  install_package "$1" "$new"
  commit_both # the new program with the old node
  on "$1" systemctl restart intarsia-node
  commit_both
}

step 'install the old release'
create_services
create_guest
for host in kvm1 kvm2; do create_host $host "$old"; done
on kvm1 intarsia -q init
on kvm1 intarsia -q checkin /shared/disk.raw debian
for n in 1 2; do
  start_node kvm$n
  on kvm$n intarsia -q clone debian vm$n
  eventually on kvm$n test -S /run/intarsia-nbd.sock
  start_vm kvm$n vm$n
done
commit_both

upgrade kvm1
on kvm1 intarsia -q verify --quick
step 'use both releases'
on kvm1 systemctl -q enable --now intarsia
eventually on kvm1 test -S /run/intarsia/socket
for host in kvm1 kvm2; do
  on $host intarsia -q gc
  [ "$(on $host intarsia nodes | grep -c '127\.0\.1\..* active')" = 2 ]
done
check_version kvm1 web2@$round
check_version kvm2 web1@$round
upgrade kvm2

step 'lose the database'
postgres dropdb --force intarsia
postgres createdb --owner intarsia intarsia
on kvm1 intarsia -q repair
commit_both
for version in "${!committed[@]}"; do check_version kvm2 "$version"; done
on kvm1 intarsia -q verify
keeps_working vm1 vm2
step passed
