#!/bin/bash
# peers.sh SYSTEM PACKAGE.deb: boots two guests on a node with an empty cache while the bucket is down. Their boot loader, kernel,
# initramfs and data must all come from another node, on which a guest runs from the same image. Needs SYSLINUX and mtools.
# shellcheck source=cluster.sh
. "$(dirname -- "$0")/cluster.sh"
# shellcheck source=guests.sh
. "$here/guests.sh"
cache_size=
# The records lie between the boot file system and the random blocks.
first_record=6144
intarsia() { on "$1" intarsia -q "${@:2}"; }

# Moves the kernel and the initramfs to a FAT file system at the start of the disk.
make_bootable() {
  local disk=$work/shared/disk.raw
  mformat -i "$disk" -T $((first_record * 8)) -h 16 -s 32 ::
  syslinux --install "$disk"
  echo "DEFAULT kernel initrd=initrd $kernel_arguments OFFSET=$first_record" | mcopy -i "$disk" - ::syslinux.cfg
  mcopy -i "$disk" "$work"/shared/{kernel,initrd} ::
  boot_mib=$(($(cat "$work"/shared/{kernel,initrd} | wc -c) >> 20))
  rm "$work"/shared/{kernel,initrd}
}

# boot HOST NAME: starts a VM from the boot sector of the live image of that name.
boot() {
  domain "$2" "$2" '' "$2" | sed -E 's#<(kernel|initrd|cmdline)>[^<]*</\1>##g' >"$work/shared/$2.xml"
  on "$1" virsh -q create "/shared/$2.xml"
}

# reports HOST STATE: whether that is the state of the node's open disks.
reports() { intarsia "$1" nodes | grep -E "^$(address_of "$1"):.* $2 "; }

step 'install two hosts, and boot a guest on the first'
create_services
create_guest
make_bootable
for host in kvm1 kvm2; do create_host $host "$2"; done
intarsia kvm1 init >/dev/null
intarsia kvm1 checkin /shared/disk.raw debian
rm "$work/shared/disk.raw"
start_node kvm1
intarsia kvm1 clone debian vm1
boot kvm1 vm1
eventually reports kvm1 fetching
keeps_working vm1

step 'wait until its node has downloaded the rest of the disk'
# That begins after five minutes, which is too long to keep starting commands.
sleep 240
eventually reports kvm1 complete

step 'stop the bucket, and start the second node with an empty cache'
# A clone needs the bucket.
for vm in vm2 vm3; do intarsia kvm2 clone debian $vm; done
stop_bucket
on kvm2 rm -r /var/lib/intarsia-node/cache
on kvm2 rm -rf /var/lib/intarsia-node/read-cache
start_node kvm2

step 'boot two guests on it'
for vm in vm2 vm3; do boot kvm2 $vm; done
keeps_working vm1 vm2 vm3

step 'restart the node, which then logs where its data came from'
on kvm2 systemctl restart intarsia-node
traffic=$(on kvm2 journalctl --no-pager --output cat --unit intarsia-node | grep 'from other nodes')
step "$traffic"
[[ $traffic =~ \ ([0-9]+)[.0-9]*\ MiB\ from\ other\ nodes,\ 0\ B\ from\ the\ bucket$ ]] || fail 'the data did not come from the peer'
[ "${BASH_REMATCH[1]}" -ge "$boot_mib" ] || fail "the peer sent less than the $boot_mib MiB of the kernel and the initramfs"
keeps_working vm1 vm2 vm3

step 'start the bucket, and compare the disks'
start_bucket
for vm in vm2 vm3; do
  on kvm2 virsh -q destroy $vm
  intarsia kvm2 commit $vm web-$vm
  intarsia kvm1 checkout web-$vm /shared/web.raw --no-sync
  check_disk web.raw "$(count $vm wrote)" $first_record
done
intarsia kvm1 verify
step passed
