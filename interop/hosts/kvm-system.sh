#!/bin/bash
# Copies the system of system.sh for 'confined.sh DIR kvm', and installs the package and the guests. Needs root and a loop device.
#
#   interop/hosts/kvm-system.sh SYSTEM PACKAGE DIR
set -euo pipefail
[ -n "${UNSHARED:-}" ] || UNSHARED=1 exec unshare --mount bash "$0" "$@"
here=$(dirname "$(readlink -f "$0")")
system=$(readlink -f "$1")
package=$(readlink -f "$2")
cd "$3"
export PATH=$PATH:/usr/sbin:/sbin
umask 022

ln -s "$system/root" root
cp --sparse=always "$system/root.raw" root.raw
mkdir disk
mount -o loop,nobarrier root.raw disk
cp "$package" disk/intarsia.deb
TMPDIR=/tmp chroot disk dpkg -i /intarsia.deb >/dev/null
rm disk/intarsia.deb

# Without auditd, AppArmor's denials are in the kernel's log. libvirt compiles the profiles of its VMs itself.
chroot disk systemctl --root=/ -q mask grub-common.service auditd.service audit-rules.service ldconfig.service systemd-journal-catalog-update.service \
  dpkg-db-backup.timer e2scrub_all.timer fstrim.timer logrotate.timer
find disk/etc/apparmor.d -maxdepth 1 -type f ! -name '*libvirt*' -delete
# Each switch between processes, and above all to a guest, empties the emulator's caches.
install -D -m 644 /dev/stdin disk/etc/systemd/system/machine.slice.d/weight.conf <<<$'[Slice]\nCPUWeight=5'
echo 'w /sys/kernel/debug/sched/base_slice_ns - - - - 20000000' >disk/etc/tmpfiles.d/scheduler.conf
# libvirt starts every emulator to ask for its capabilities.
rm disk/usr/bin/qemu-system-i386

# The guest of kvm-records.sh runs from its initial RAM disk.
mkdir -p initrd/{data,dev,proc,run,sys}
for program in /usr/bin/busybox /usr/sbin/qemu-ga; do
  for file in $program $(chroot disk /lib64/ld-linux-x86-64.so.2 --list $program | grep -o '/[^ ]*'); do
    chroot disk cat "$file" | install -D /dev/stdin "initrd$file"
  done
done
chroot disk modprobe -S "$(ls disk/usr/lib/modules)" -a --show-depends virtio_blk virtio_console | while read -r how file _; do
  [ "$how" = builtin ] || xz -dc "disk$file" >"initrd/$(basename "$file" .xz)"
done
install "$here/kvm-records-init.sh" initrd/init
install -D /dev/stdin initrd/sbin/shutdown <<<$'#!/usr/bin/busybox sh\ntouch /run/shutdown'
install -D -m 644 disk/boot/vmlinuz-* disk/var/lib/libvirt/boot/linux
(cd initrd && find . | cpio --quiet -o -H newc) >disk/var/lib/libvirt/boot/initrd

"$here/kvm-commands-guest.sh" "$system" disk/srv/guest.raw

umount disk
rm -r disk initrd
