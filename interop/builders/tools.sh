#!/bin/bash
# Installs mkosi and vmdb2 in a Debian 13 system, so that their versions do not depend on the host.
#
#   interop/builders/tools.sh DIR
#
# Needs root, mmdebstrap and a Debian mirror, which DEBIAN_MIRROR may name.
set -eu
mmdebstrap --quiet --variant=apt --aptopt="$(apt-config dump | grep '^Acquire::http' || echo 'Acquire::Retries "3"')" \
  --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/'{doc,man,locale}'/*' \
  --include=mkosi,systemd-repart,systemd-boot-tools,apt-utils,dosfstools,mtools,cpio,zstd,ca-certificates \
  --include=vmdb2,udev,mount,linux-image-cloud-amd64 \
  trixie "$1" "deb ${DEBIAN_MIRROR:-http://deb.debian.org/debian} trixie main"
