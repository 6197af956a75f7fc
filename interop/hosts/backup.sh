#!/bin/bash
# Backs up and restores a VM in each way that a security module could deny. The VM stays paused: QEMU's monitor writes in the
# guest's place, and qemu-io writes the same to a model.
# shellcheck source=interop/hosts/expect.sh
. ./expect.sh

# write BYTE MIB
write() {
  virsh -q qemu-monitor-command vm --hmp "qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend \"write -q -P $1 ${2}M 1M\"" >/dev/null
  qemu-io -f raw -c "write -q -P $1 ${2}M 1M" model
}

qemu-img create -q -f qcow2 disk.qcow2 32M
truncate -s 32M model
virsh -q define /dev/stdin <<END
<domain type='qemu'><name>vm</name><memory unit='MiB'>64</memory><os><type arch='x86_64' machine='q35'>hvm</type></os>
  <devices><disk type='file' device='disk'><driver name='qemu' type='qcow2'/><source file='$work/disk.qcow2'/>
  <target dev='vda' bus='virtio'/></disk></devices></domain>
END
virsh -q start --paused vm
virsh dominfo vm | grep '^Security' || true

write 1 1
expect 0 'in full' intarsia backup vm
cp model model.1
write 2 5
expect 0 'only changes' intarsia backup vm
virsh -q destroy vm

# This first backs up the stopped VM.
expect 0 'rolled back' intarsia restore vm@1 --replace
expect 0 identical qemu-img compare -F raw disk.qcow2 model.1

if [ -e /sys/fs/selinux/enforce ]; then
  expect 1 'SELinux.*--copy' intarsia restore vm@2 --move-to new
  expect 0 'runs from' intarsia restore vm@2 --copy new
else
  expect 0 'runs from' intarsia restore vm@2 --move-to new
fi
virsh -q destroy vm-restored
expect 0 identical qemu-img compare -F raw new/*.qcow2 model

expect 0 'ok +test' intarsia doctor --test --timeout 600
echo "$output"
! dmesg 2>/dev/null | grep 'apparmor="DENIED".*intarsia' || fail "AppArmor has denied access"
