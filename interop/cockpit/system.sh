#!/bin/bash
# system.sh SUITE DIR: installs Debian with Cockpit and libvirt in DIR, for CockpitIT, which does not modify it.
# Needs root, mmdebstrap and a Debian mirror, which DEBIAN_MIRROR may name.
set -eu
options=$(mktemp)
trap 'rm "$options"' EXIT
apt-config dump | grep '^Acquire::http' >"$options" || true # the host's proxy, if any
# The last packages are those that Intarsia depends on. GRUB stands for a kernel, which a container lacks.
mmdebstrap --quiet --variant=apt --aptopt="$options" --dpkgopt=force-unsafe-io \
  --include=systemd-sysv,dbus,libpam-systemd,sudo,curl,e2fsprogs,iproute2,procps,tzdata,rclone,openssh-server \
  --include=libvirt-daemon-system,libvirt-clients,qemu-system-x86,qemu-utils,cockpit-ws,cockpit-bridge,cockpit-system \
  --include=busybox,grub-common,kmod,python3 \
  "$1" "$2" "deb ${DEBIAN_MIRROR:-http://deb.debian.org/debian} $1 main"
