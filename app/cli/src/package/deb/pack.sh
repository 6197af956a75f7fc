#!/bin/sh
# pack.sh TREE VERSION DIST: builds the Debian package, using the working directory as scratch space.
#
# The settings of the nightly job are not conffiles, so an upgrade never asks about them. setup.sh creates nightly.toml,
# and dpkg keeps an earlier package's /etc/default/intarsia-backup until the package is purged.
set -eu
here=$(dirname -- "$0")
mkdir -p root/DEBIAN
cp -al "$1" root/usr
install -m 755 -t root/DEBIAN "$here/postinst" "$here/prerm" "$here/postrm"
install -m 644 -t root/DEBIAN "$here/conffiles"
install -D -m 644 "$1/lib/intarsia/apparmor" root/etc/apparmor.d/abstractions/libvirt-qemu.d/intarsia
install -D -m 644 "$here/needrestart.conf" root/etc/needrestart/conf.d/intarsia.conf
mkdir root/usr/sbin
ln -s ../lib/intarsia/umount.sh root/usr/sbin/umount.fuse.intarsia
architecture=$(dpkg --print-architecture)
case $architecture in
arm64) qemu=qemu-system-arm firmware=qemu-efi-aarch64 ;;
*) qemu=qemu-system-x86 firmware=ovmf ;;
esac
# apt installs the first available alternative, unless one is installed. A host that boots its own kernel must not get another, and
# Debian's versioned kernels provide no common name, so an initramfs generator or GRUB stands for them.
kernel="linux-image-cloud-$architecture | linux-image-virtual | linux-image-generic | linux-image | linux-initramfs-tool | grub-common"
vm="$qemu | pve-qemu-kvm, $kernel, busybox-static | busybox, kmod, python3"
cat >root/DEBIAN/control <<END
Package: intarsia
Version: $2
Architecture: $architecture
Maintainer: The Intarsia project
Installed-Size: $(du -sk root/usr | cut -f 1)
Depends: libc6 (>= $(sh "$here/../glibc.sh" "$1")), e2fsprogs, iproute2, $vm
Recommends: ca-certificates, fdisk, fuse3, openssh-client, openssl
Suggests: cockpit, libvirt-clients, $firmware, qemu-utils, rclone
Section: utils
Priority: optional
Description: deduplicating library for virtual machine images
 Intarsia stores shared data only once, lets you browse the files in every
 version, and reproduces each disk bit for bit.
END
dpkg-deb --root-owner-group -Zgzip -z6 --build root "$3" >/dev/null
