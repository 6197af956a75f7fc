#!/bin/sh
# pack.sh TREE VERSION DIST: builds the container image, using the working directory as scratch space.
#
# It needs neither a registry nor a container engine: mmdebstrap builds the base layer from Debian's packages, and umoci
# writes the image. Users other than root need subordinate IDs (subuid(5)).
set -eu
here=$(dirname -- "$0")
id=8470
store=var/lib/intarsia
name=localhost/intarsia:$2
architecture=$(dpkg --print-architecture)
case $architecture in
arm64) qemu=qemu-system-arm ;;
*) qemu=qemu-system-x86 ;;
esac
vm=$qemu,linux-image-cloud-$architecture,busybox-static,kmod,python3,e2fsprogs

# The VM that opens images gets its own initramfs, so the kernel needs none.
INITRD=No mmdebstrap --quiet --variant=essential --include="ca-certificates,$vm" \
  --dpkgopt='path-exclude=/usr/share/locale/*' --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/info/*' \
  --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-include=/usr/share/doc/*/copyright' \
  --customize-hook="echo intarsia:x:$id:$id:Intarsia:/tmp:/bin/sh >>\"\$1/etc/passwd\"" \
  --customize-hook="echo intarsia:x:$id: >>\"\$1/etc/group\"" \
  --customize-hook="install -d -m 700 -o $id -g $id \"\$1/$store\"" \
  --customize-hook='rm -f "$1/etc/hostname" "$1/etc/resolv.conf"' \
  --skip=output/dev trixie - >base.tar

cp -al "$1" usr
rm -r usr/lib/systemd usr/share/man usr/share/bash-completion usr/share/zsh
install -m 755 -t usr/lib/intarsia "$here/entrypoint.sh"
tar --owner=0 --group=0 --numeric-owner -cf program.tar usr

image=layout:$name
umoci init --layout layout
umoci new --image "$image"
umoci raw add-layer --image "$image" --history.created_by 'Debian 13' base.tar
umoci raw add-layer --image "$image" --history.created_by "Intarsia $2" program.tar
# The engine decides who can reach the port, so the server listens on all of the container's addresses.
umoci config --image "$image" --no-history --config.user $id:$id --config.volume /$store --config.exposedports 8470/tcp \
  --config.env PATH=/usr/sbin:/usr/bin --config.env INTARSIA_STORE=/$store --config.workingdir /tmp \
  --config.entrypoint /usr/lib/intarsia/entrypoint.sh --config.cmd serve --config.cmd=--listen=0.0.0.0:8470 --config.cmd=--insecure \
  --config.label org.opencontainers.image.title=Intarsia --config.label "org.opencontainers.image.version=$2"
umoci gc --layout layout
chmod -R a+rX layout
tar --owner=0 --group=0 --numeric-owner -C layout -cf "$3/intarsia-$2-$(uname -m).oci.tar" oci-layout index.json blobs
