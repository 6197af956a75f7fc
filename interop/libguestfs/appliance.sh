#!/bin/bash
# Builds the appliance of libguestfs, for use as LIBGUESTFS_PATH. This works on a host that has no kernel package.
#
#   interop/libguestfs/appliance.sh DIR
#
# Needs root and a Debian mirror.
set -eu
appliance=$(readlink -f "$1")
work=$(mktemp -d /var/tmp/intarsia-appliance-XXXXXX)
trap 'rm -rf "$work"' EXIT
cd "$work"
export PATH=$PATH:/usr/sbin:/sbin

package=$(apt-cache depends linux-image-cloud-amd64 | awk '/Depends: linux-image/ { print $2; exit }')
apt-get -qq -o APT::Sandbox::User=root download "$package"
dpkg-deb -x ./*.deb kernel
[ -e kernel/lib ] || ln -s usr/lib kernel/lib
version=$(ls kernel/lib/modules)
depmod -b kernel "$version"

mkdir -p /lib/modules # supermin copies this directory's attributes
SUPERMIN_KERNEL=$work/kernel/boot/vmlinuz-$version SUPERMIN_MODULES=$work/kernel/lib/modules/$version \
  supermin --build --format ext2 --copy-kernel --host-cpu x86_64 /usr/lib/x86_64-linux-gnu/guestfs/supermin.d -o built
mv built/{kernel,initrd,root} "$appliance"
touch "$appliance/README.fixed"
chmod -R a+rX "$appliance"
