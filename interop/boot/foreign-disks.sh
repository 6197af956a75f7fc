#!/bin/bash
# Builds three Debian 12 disks whose initramfs has only the disk driver of Xen or VMware.
#
#   interop/boot/foreign-disks.sh DIR
#
# Writes DIR/{xen,vmware,vmware-uuid}.raw. BusyBox is their init, so they boot quickly under emulation. Needs root, an
# x86 host and a Debian mirror, which DEBIAN_MIRROR may name.
set -eu
cd "$1"
export PATH=$PATH:/usr/sbin:/sbin DEBIAN_FRONTEND=noninteractive
uuid=11111111-2222-3333-4444-555555555555
options='console=ttyS0,115200 quiet mitigations=off nokaslr init_on_alloc=0 cryptomgr.notests'

apt-config dump | grep '^Acquire::http' >apt.conf || true # the host's proxy, if any
mmdebstrap --quiet --variant=essential --aptopt="$PWD/apt.conf" --dpkgopt=force-unsafe-io \
  --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
  --setup-hook='mkdir -p "$1/etc/initramfs-tools/conf.d"; echo MODULES=list >"$1/etc/initramfs-tools/conf.d/modules"' \
  --include=linux-image-cloud-amd64,initramfs-tools,busybox,zstd,mount,e2fsprogs,grub-pc-bin,grub2-common \
  bookworm root "deb ${DEBIAN_MIRROR:-http://deb.debian.org/debian} bookworm main"
kernel=$(ls root/usr/lib/modules)
echo guest >root/etc/hostname
ln -s ../bin/busybox root/usr/sbin/init
cat >root/etc/inittab <<'X'
::sysinit:/bin/sh -c 'mount -o remount,rw / && mount -a || busybox poweroff -f'
ttyS0::respawn:/bin/busybox getty -L 115200 ttyS0
X
printf 'GRUB_TIMEOUT=0\nGRUB_TERMINAL=console\nGRUB_CMDLINE_LINUX="%s"\n' "$options" >root/etc/default/grub
mkdir -p root/boot/grub
cp -r root/usr/lib/grub/i386-pc root/boot/grub/
chroot root grub-mkimage -O i386-pc -p '(hd0,msdos1)/boot/grub' biosdisk part_msdos ext2 >core.img

# disk NAME ROOT_DEVICE MODULE...
disk() {
  echo "$2 / ext4 defaults 0 1" >root/etc/fstab
  printf '%s\n' ext4 "${@:3}" >root/etc/initramfs-tools/modules
  chroot root update-initramfs -u -k "$kernel" >/dev/null
  cat >root/boot/grub/grub.cfg <<X
set timeout=0
menuentry Debian {
  linux /boot/vmlinuz-$kernel root=$2 ro $options
  initrd /boot/initrd.img-$kernel
}
X
  rm -f "$1.raw"
  truncate -s 600M "$1.raw"
  printf 'label: dos\nstart=2048, bootable\n' | sfdisk -q "$1.raw"
  mke2fs -q -t ext4 -U $uuid -E offset=$((1 << 20)) -d root "$1.raw" 599M
  dd status=none conv=notrunc if=root/usr/lib/grub/i386-pc/boot.img of="$1.raw" bs=440 count=1
  dd status=none conv=notrunc if=core.img of="$1.raw" bs=512 seek=1
}

disk xen /dev/xvda1 xen_blkfront
disk vmware /dev/sda1 vmw_pvscsi sd_mod
disk vmware-uuid UUID=$uuid vmw_pvscsi sd_mod
rm -rf root apt.conf core.img
