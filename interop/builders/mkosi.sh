#!/bin/bash
# Builds a base image with mkosi: UEFI, a GPT, systemd-boot, the ESP at /boot, and the root file system by partition UUID.
#
#   interop/builders/mkosi.sh TOOLS BUILD DISK
#
# TOOLS is the directory of tools.sh, and recipe.sh describes each BUILD.
set -eu
here=$(dirname "$(readlink -f "$0")")
tools=$(readlink -f "$1") build=$2 disk=$(readlink -f "$3")
. "$here/recipe.sh"
work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-mkosi-XXXXXX")
trap 'rm -rf --one-file-system "$work"' EXIT
export PATH=$PATH:/usr/sbin:/sbin
mkdir -p "$work"/image/{mkosi.repart,mkosi.sandbox/etc/apt/{apt.conf.d,sources.list.d},mkosi.skeleton/etc/apt/sources.list.d}
cd "$work/image"

cat >mkosi.conf <<END
[Distribution]
Distribution=debian
Release=bookworm

[Build]
WorkspaceDirectory=/mnt/workspace
Environment=INITRD=Yes SYSTEMD_REPART_MKFS_OPTIONS_EXT4=-O^orphan_file

[Content]
Packages=$packages,systemd-boot
VolatilePackages=${late_packages// /,}
WithDocs=yes
Hostname=build-$build
Bootable=yes
Bootloader=systemd-boot
UnifiedKernelImages=no
KernelModulesInitrdExclude=.*
KernelCommandLine=root=PARTUUID rw console=ttyS0 $kernel_arguments
END
cat >mkosi.repart/1-esp.conf <<END
[Partition]
Type=esp
Format=vfat
CopyFiles=/boot:/
CopyFiles=/efi:/
MountPoint=/boot
SizeMinBytes=512M
END
cat >mkosi.repart/2-root.conf <<END
[Partition]
Type=root
Format=ext4
CopyFiles=/
MountPoint=/
SizeMinBytes=1500M
END

# The empty files keep mkosi from adding its default repositories, which include the security updates.
for tree in mkosi.sandbox mkosi.skeleton; do
  echo "${sources//deb /deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] }" >$tree/etc/apt/sources.list
done
touch mkosi.sandbox/etc/apt/sources.list.d/mkosi.sources mkosi.skeleton/etc/apt/sources.list.d/bookworm.sources
apt_settings >mkosi.sandbox/etc/apt/apt.conf.d/host
cp "$here/configure.sh" mkosi.postinst.chroot
# Without Debian's initramfs, mkosi would install a second system to serve as one.
cat >mkosi.finalize <<'END'
#!/bin/sh
install -D "$BUILDROOT"/boot/initrd.img-* "$ARTIFACTDIR/io.mkosi.initrd/initrd"
END
chmod +x mkosi.finalize

# The sandbox of mkosi does not work in a chroot.
unshare --mount --pid --fork sh -es "$tools" "$work" <<'END' >log 2>&1 || { tail -n 50 log >&2 && exit 1; }
mount --bind "$1" "$1"
cd "$1"
mount --bind "$2" mnt
mount --rbind /dev dev
mount --rbind /sys sys
mount -t proc proc proc
pivot_root . media
exec env -i PATH=/usr/sbin:/usr/bin HOME=/root mkosi --directory /mnt/image build </dev/null
END
cp --sparse=always image.raw "$disk.part"
mv "$disk.part" "$disk"
