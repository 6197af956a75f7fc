#!/bin/sh
# boot.sh SYSTEM DIR: boots a system of system.sh in a container without network access, until SIGTERM. Its changes go to DIR.
# Run it with 'unshare --mount', so that its mount disappears with it.
set -eu
here=$(dirname -- "$0")
root=$2/root
umask 022
mkdir "$root" "$2/upper" "$2/work"
mount -t overlay -o "lowerdir=$1,upperdir=$2/upper,workdir=$2/work" overlay "$root"

echo kvm1 >"$root/etc/hostname"
echo '127.0.0.1 localhost kvm1 offsite' >"$root/etc/hosts"
# A container cannot give QEMU cgroups or namespaces of its own.
printf 'cgroup_controllers = []\nnamespaces = []\nremember_owner = 0\n' >>"$root/etc/libvirt/qemu.conf"
install "$here/smtp.sh" "$root/usr/local/sbin/"

chroot "$root" sh -eu <<'END'
useradd --create-home --groups sudo admin
useradd --create-home viewer
useradd --create-home vault
printf '%s:correct horse\n' admin viewer | chpasswd

cd /etc/systemd/system
printf '[Socket]\nListenStream=127.0.0.1:25\nAccept=yes\n[Install]\nWantedBy=sockets.target\n' >smtp.socket
printf '[Service]\nExecStart=/usr/local/sbin/smtp.sh /var/mail/sink\nStandardInput=socket\n' >smtp@.service
systemctl -q enable smtp.socket
# libvirt-guests would wait for paused VMs to shut down.
systemctl -q mask libvirt-guests.service apt-daily.timer apt-daily-upgrade.timer
END

# Containers that share a cgroup would stop each other's units.
hierarchy=$(findmnt --noheadings --first-only --types cgroup2 --output TARGET || true)
if [ -n "$hierarchy" ]; then
  cgroup=$hierarchy$(sed -n 's/^0:://p' /proc/self/cgroup)/intarsia-cockpit-$$
  mkdir -p "$cgroup"
  echo $$ >"$cgroup/cgroup.procs"
  ln -s "$cgroup" "$2/cgroup"
fi

# The systemd of Debian 13 needs cgroup v2, whichever version the host uses.
export SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1
exec systemd-nspawn --quiet --directory="$root" --machine="intarsia-cockpit-$$" --register=no --keep-unit --private-network \
  --link-journal=no --console=read-only --boot
