#!/bin/bash
# Builds the smallest disk that `run` can log in to: GRUB, Linux, BusyBox and Dropbear, all from the Debian 13 of system.sh.
#
#   interop/hosts/kvm-commands-guest.sh DIR FILE
#
# The guest runs from its initramfs, and mounts the disk at /mnt.
set -euo pipefail
system=$(readlink -f "$1")/root
disk=$(readlink -f "$2")
work=$(mktemp -d /var/tmp/intarsia-guest-XXXXXX)
trap 'rm -rf "$work"' EXIT
cd "$work"
export PATH=$PATH:/usr/sbin:/sbin

mkdir -p initrd/{dev,etc,mnt,proc,root/.ssh,run/intarsia,sys} files/usr/{sbin,lib/tmpfiles.d}
for program in /usr/bin/{busybox,dropbearconvert} /usr/sbin/dropbear; do
  for file in $program $(chroot "$system" /lib64/ld-linux-x86-64.so.2 --list "$program" | grep -o '/[^ ]*'); do
    chroot "$system" cat "$file" | install -D /dev/stdin "initrd$file"
  done
done
chroot initrd /usr/bin/busybox --install -s /usr/bin
ln -s usr/bin initrd/bin
echo 'root:*:0:0::/root:/bin/sh' >initrd/etc/passwd
for module in virtio_blk qemu_fw_cfg failover net_failover virtio_net; do
  xz -dc "$(find "$system/usr/lib/modules" -name $module.ko.xz)" >initrd/$module.ko
  echo $module >>initrd/etc/modules
done
ln -s bin/init initrd/init
printf '::sysinit:/bin/sh /etc/rc\n::shutdown:/bin/umount /mnt\n' >initrd/etc/inittab
# This takes the keys from the credential that is meant for systemd.
cat >initrd/etc/rc <<'END'
mount -t devtmpfs dev /dev
mount -t proc proc /proc
mount -t sysfs sys /sys
while read -r module; do insmod /$module.ko; done </etc/modules
mount -t ext4 /dev/vda1 /mnt
credential=/sys/firmware/qemu_fw_cfg/by_name/opt/io.systemd.credentials/tmpfiles.extra/raw
extract() { awk -v path=/run/intarsia/$1 '$2 == path { print $7 }' $credential | base64 -d; }
if [ -e $credential ]; then
  extract root.keys >/root/.ssh/authorized_keys
  extract host-key-ed25519 >/run/key
  [ -s /run/key ] || extract host-key >/run/key
  dropbearconvert openssh dropbear /run/key /run/host-key
  dropbear -s -r /run/host-key
  ifconfig eth0 10.0.2.15
fi
printf '\ntiny login: '
END
chmod -R go-w initrd
chroot initrd /bin/sh -c 'find . | cpio -o -H newc' >files/initrd 2>/dev/null
cp "$system"/boot/vmlinuz-* files/linux
cat >files/grub.cfg <<'END'
linux /linux console=ttyS0,115200 quiet mitigations=off nokaslr init_on_alloc=0 cryptomgr.notests
initrd /initrd
boot
END
# Intarsia takes these files as the signs of OpenSSH and systemd.
touch files/usr/{sbin/sshd,lib/tmpfiles.d/provision.conf}

rm -f "$disk"
truncate -s 32M "$disk"
echo 'start=1M, bootable' | sfdisk -q "$disk"
mke2fs -q -t ext4 -b 4096 -E offset=$((1 << 20)) -d files "$disk" 31M
chroot "$system" grub-mkimage -O i386-pc -p '(hd0,msdos1)' biosdisk part_msdos ext2 normal linux >core.img
dd status=none conv=notrunc if="$system/usr/lib/grub/i386-pc/boot.img" of="$disk" bs=440 count=1
dd status=none conv=notrunc if=core.img of="$disk" bs=512 seek=1
