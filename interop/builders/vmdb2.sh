#!/bin/bash
# Builds a base image with vmdb2: BIOS, an MBR, GRUB, and the root file system by UUID.
#
#   interop/builders/vmdb2.sh TOOLS BUILD DISK
#
# TOOLS is the directory of tools.sh, and recipe.sh describes each BUILD. Not every kernel reads partition tables, so vmdb2
# runs in QEMU. Installing packages there would be slow, so it gets them as its rootfs tarball.
set -eu
here=$(dirname "$(readlink -f "$0")")
tools=$(readlink -f "$1") build=$2 disk=$(readlink -f "$3")
. "$here/recipe.sh"
work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-vmdb2-XXXXXX")
trap 'rm -rf --one-file-system "$work"' EXIT
cd "$work"
export PATH=$PATH:/usr/sbin:/sbin

mkdir job
apt_settings >apt.conf
# vmdb2 runs apt-get update, and its VM has no network. The sources are therefore disabled until its last step.
mmdebstrap --quiet --variant=apt --aptopt="$PWD/apt.conf" --dpkgopt=force-unsafe-io --include="$packages,grub-pc" \
  --chrooted-customize-hook="apt-get -qq -y --no-install-recommends install $late_packages >/dev/null" \
  --chrooted-customize-hook="$(<"$here/configure.sh")" \
  --chrooted-customize-hook='mv /etc/apt/sources.list /etc/apt/sources.disabled' \
  bookworm job/rootfs.tar - <<<"$sources"

cat >job/image.vmdb <<END
steps:
  - {mklabel: msdos, device: "{{ image }}"}
  - {mkpart: primary, device: "{{ image }}", start: 1MiB, end: 100%, tag: root}
  - {mkfs: ext4, partition: root, options: -O ^orphan_file}
  - {mount: root, zerofree: false}
  - {unpack-rootfs: root}
  - {fstab: root}
  - {grub: bios, tag: root, console: serial, image-dev: "{{ image }}", kernel-params: [net.ifnames=0, $kernel_arguments]}
  - chroot: root
    shell: |
      mv /etc/apt/sources.disabled /etc/apt/sources.list
      echo build-$build >/etc/hostname
      printf '127.0.0.1 localhost\n127.0.1.1 build-$build\n' >/etc/hosts
      : >/etc/resolv.conf
END
cat >job/run <<'END'
export PATH=/usr/sbin:/usr/bin
/usr/lib/systemd/systemd-udevd --daemon
vmdb2 --verbose --image /dev/vda --rootfs-tarball /mnt/rootfs.tar --log /tmp/log /mnt/image.vmdb && sync && echo 'vmdb2 succeeded'
END

mke2fs -q -t ext4 -d "$tools" tools.raw 2G >/dev/null
mke2fs -q -t ext4 -d job job.raw 1G >/dev/null
truncate -s 1500M disk.raw
# Some cloud hosts have /dev/kvm without hardware virtualization, where an ordinary kernel does not boot.
grep -qwE 'vmx|svm' /proc/cpuinfo && accelerators=kvm:tcg || accelerators=tcg
timeout 3600 qemu-system-x86_64 -machine accel="$accelerators" -m 2G -nographic -monitor none -nic none -no-reboot \
  -kernel "$tools/vmlinuz" -initrd "$tools/initrd.img" \
  -append 'console=ttyS0 quiet panic=-1 mitigations=off root=/dev/vdb rw init=/bin/sh -- -c "mount /dev/vdc /mnt; . /mnt/run"' \
  -drive file=disk.raw,format=raw,if=virtio,cache=unsafe -drive file=tools.raw,format=raw,if=virtio,cache=unsafe \
  -drive file=job.raw,format=raw,if=virtio,cache=unsafe </dev/null >console 2>&1
grep -q '^vmdb2 succeeded' console || { cat console >&2 && exit 1; }
cp --sparse=always disk.raw "$disk.part"
mv "$disk.part" "$disk"
