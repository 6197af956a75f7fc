#!/bin/bash
# new-host.sh NAME COMMAND...: runs a command on a simulated host that has an empty libvirt, home directory and /etc/intarsia.
# The host shares this machine's network and temporary directories. Its processes and its own files vanish at the end. Needs root.
set -euo pipefail
if [ $$ != 1 ]; then
  files=$(mktemp -d -p /var/tmp)
  trap 'rm -rf --one-file-system "$files"' EXIT
  unshare --mount --propagation slave --uts --pid --fork --kill-child --mount-proc "$0" "$files" "$@"
  exit
fi
files=$1 name=$2

mount -t tmpfs -o mode=755 run /run
for path in /etc /var/lib; do
  mkdir -p "$files$path"/{upper,work}
  mount -t overlay -o "lowerdir=$path,upperdir=$files$path/upper,workdir=$files$path/work" overlay $path
done
for path in /etc/libvirt /var/{cache,lib,log}/libvirt; do
  mkdir -p "$files$path" "$path"
  mount --bind "$files$path" "$path"
done
rm -rf /etc/intarsia /etc/default/intarsia* /var/lib/intarsia
mkdir /var/lib/libvirt/images "$files/home"
echo "$name" >/proc/sys/kernel/hostname
echo "127.0.0.1 localhost $name" >/etc/hosts
unset "${!XDG_@}" INTARSIA_STORE INTARSIA_HOST_CONFIG SUDO_USER
export HOME=$files/home LIBVIRT_DEFAULT_URI=qemu:///system

printf '%s\n' 'stdio_handler = "file"' 'cgroup_controllers = []' 'namespaces = []' 'security_driver = "none"' >/etc/libvirt/qemu.conf
libvirtd --daemon
virsh -q capabilities >/dev/null
"${@:3}"
