#!/bin/bash
# Installs the Debian 13 system that namespaces.sh and confined.sh run. Needs root, mmdebstrap and a Debian mirror, which
# DEBIAN_MIRROR may name.
#
#   interop/hosts/system.sh DIR
#
# Writes the file tree to DIR/root, and a disk with the same files and their SELinux labels to DIR/root.raw.
set -eu
cd "$1"
export PATH=$PATH:/usr/sbin:/sbin
apt-config dump | grep '^Acquire::http' >apt.conf || true # the host's proxy, if any
mmdebstrap --quiet --variant=apt --aptopt="$PWD/apt.conf" --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/'{doc,man,locale}'/*' \
  --include=libvirt-daemon,libvirt-daemon-driver-qemu,libvirt-daemon-log,libvirt-clients,qemu-system-x86,qemu-utils,ovmf,dmidecode \
  --include=openssh-client,iproute2,procps,e2fsprogs,mount,systemd-sysv,dbus,udev,kmod,tiny-initramfs,linux-image-cloud-amd64 \
  --include=apparmor,selinux-basics,selinux-policy-default,auditd \
  --include=busybox,dropbear-bin,grub-pc-bin,passwd,qemu-guest-agent,fuse3,fdisk,jq,socat,openssl,nfs-kernel-server \
  trixie root "deb ${DEBIAN_MIRROR:-http://deb.debian.org/debian} trixie main"
rm -f apt.conf root/.autorelabel
echo debian13 >root/etc/hostname
echo '127.0.0.1 localhost debian13' >root/etc/hosts
echo '/dev/vda / ext4 defaults 0 0' >root/etc/fstab

# The second disk holds the program and the command. Root's login shell has this SELinux context; other modules ignore it.
cat >root/etc/systemd/system/command.service <<'END'
[Unit]
After=libvirtd.service
RequiresMountsFor=/opt
SuccessAction=poweroff-immediate
FailureAction=poweroff-immediate
[Service]
User=root
SELinuxContext=-unconfined_u:unconfined_r:unconfined_t:s0-s0:c0.c1023
ExecStart=/bin/bash /opt/command
[Install]
WantedBy=multi-user.target
END
chroot root systemctl -q enable command.service
chroot root systemctl -q disable nfs-server.service nfs-client.target nfs-blkmap.service fsidd.service rpcbind.service rpcbind.socket
# An emulated guest is slow.
chroot root systemctl -q mask apt-daily.timer apt-daily-upgrade.timer e2scrub_reap.service getty@.service serial-getty@.service
printf 'DefaultDeviceTimeoutSec=1800\nDefaultTimeoutStartSec=1800\n' >>root/etc/systemd/system.conf
# shellcheck disable=SC2016
TMPDIR=/tmp chroot root sh -c 'mktirfs -o /boot/initrd -m no -M no --include-modules=virtio_pci,virtio_blk,ext4 $(ls /lib/modules)'

policy=/etc/selinux/default
chroot root setfiles -m -F -c "$policy/policy/$(ls "root$policy/policy")" $policy/contexts/files/file_contexts /
mke2fs -q -t ext4 -d root root.raw 12G >/dev/null
