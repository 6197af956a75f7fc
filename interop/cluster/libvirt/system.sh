#!/bin/bash
# system.sh DIR: installs Debian 13 with systemd and libvirt in DIR, and a guest's kernel in DIR/opt/kernel. The tests do not modify it.
# Needs root, mmdebstrap and a Debian mirror, which DEBIAN_MIRROR may name.
set -eu
options=$(mktemp)
trap 'rm "$options"' EXIT
apt-config dump | grep '^Acquire::http' >"$options" || true # the host's proxy, if any
# The last packages are those that Intarsia depends on. GRUB stands for a kernel, which a container lacks.
# shellcheck disable=SC2016
mmdebstrap --quiet --variant=apt --aptopt="$options" --dpkgopt=force-unsafe-io \
  --include=systemd-sysv,dbus,e2fsprogs,busybox-static,libvirt-daemon-system,libvirt-clients,qemu-system-x86 \
  --include=grub-common,iproute2,kmod,python3 \
  --chrooted-customize-hook='cd /tmp && apt-get -qq download $(apt-cache depends linux-image-cloud-amd64 | sed -n "s/.*Depends: \(linux-image\)/\1/p") &&
    dpkg -x linux-image-*.deb /opt/kernel' \
  trixie "$1" "deb ${DEBIAN_MIRROR:-http://deb.debian.org/debian} trixie main"
