#!/bin/bash
# Runs a command as root on a throwaway copy of the Debian 13 of system.sh, with its own libvirt and QEMU. Needs root and overlayfs.
#
#   interop/hosts/namespaces.sh DIR COMMAND...
#
# The command has private mount, PID and network namespaces, so it cannot reach this host's libvirt, and all its processes end with it.
# It starts in /opt/tests, a copy of this directory, and finds the program in its PATH. DIR is read-only at /mnt.
set -eu
here=$(dirname "$(readlink -f "$0")")
system=$(readlink -f "$1")
shift

if [ $$ != 1 ]; then
  work=$(mktemp -d "$system/run.XXXXXX")
  trap 'rm -rf --one-file-system "$work"' EXIT
  WORK=$work unshare --mount --pid --net --ipc --uts --fork --kill-child bash "$0" "$system" "$@"
  exit
fi

# shellcheck disable=SC2153
root=$WORK/root
mkdir "$WORK"/{root,upper,work}
mount -t overlay -o "lowerdir=$system/root,upperdir=$WORK/upper,workdir=$WORK/work" overlay "$root"
mount -t proc proc "$root/proc"
mount -t sysfs -o ro sysfs "$root/sys"
mount -t tmpfs -o mode=755 run "$root/run"
mount -t tmpfs -o mode=755 dev "$root/dev"
cp -a /dev/{null,zero,full,random,urandom,tty,fd,stdin,stdout,stderr} "$root/dev"
mkdir "$root"/dev/{pts,shm}
mount -t devpts -o newinstance,ptmxmode=666 devpts "$root/dev/pts"
ln -s pts/ptmx "$root/dev/ptmx"
mount --bind -o ro "$system" "$root/mnt"
"$here/install.sh" "$root/opt"
echo 'cgroup_controllers = []' >>"$root/etc/libvirt/qemu.conf"
hostname debian13

# libvirt gives each QEMU a mount namespace, which does not work in a chroot.
cd "$root"
mkdir .old
pivot_root . .old
hash -r
umount -l /.old
cd /opt/tests
# The shell stays, as the first process, to reap the daemons.
exec env -i PATH=/opt/bin:/usr/sbin:/usr/bin HOME=/root LC_ALL=C.UTF-8 bash -c 'ip link set lo up; virtlogd -d; libvirtd -d; "$@"; exit' bash "$@"
