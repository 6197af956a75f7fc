#!/bin/bash
# upgrade.sh SYSTEM OLD.deb NEW.deb: upgrades two hosts of 0.6.0 or 0.7.0 one after the other, as upgrading.md describes, while a guest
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
  echo "INTARSIA_OPTIONS=\"--listen $(address_of "$1"):8470\"" | put "$1" /etc/default/intarsia-node
  on "$1" systemctl stop intarsia-old-node
  on "$1" systemctl -q enable --now intarsia-node
  commit_both
}

step 'install the old release'
create_services
create_guest
for host in kvm1 kvm2; do
  create_host $host "$old"
  # The old guide's directory is also the server's.
  on $host sed -i 's|^directory =.*|directory = "/var/lib/intarsia"|' /etc/intarsia/cluster.toml
done
on kvm1 intarsia -q init
on kvm1 intarsia -q checkin /shared/disk.raw debian
for n in 1 2; do
  on kvm$n systemd-run -q --unit intarsia-old-node intarsia --store /etc/intarsia/cluster.toml node \
    --listen "$(address_of kvm$n):8470" --nbd unix:/run/intarsia-nbd.sock
  on kvm$n intarsia -q clone debian vm$n
  eventually on kvm$n test -S /run/intarsia-nbd.sock
  on kvm$n chown libvirt-qemu /run/intarsia-nbd.sock
  start_vm kvm$n vm$n
done
commit_both

upgrade kvm1
on kvm1 intarsia -q verify --quick
step 'use both releases'
! on kvm1 systemctl -q enable --now intarsia || fail "the server took the node's directory"
printf '%s\n' '[Service]' StateDirectory= StateDirectory=intarsia-server | put kvm1 /etc/systemd/system/intarsia.service.d/override.conf
on kvm1 systemctl daemon-reload
on kvm1 systemctl start intarsia
on kvm1 test ! -L /var/lib/intarsia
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
