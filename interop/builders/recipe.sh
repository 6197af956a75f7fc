# shellcheck shell=bash disable=SC2034
# What both builders put into a Debian 12 base image. Sourced with the number of the build in $build:
#
#   1  the latest point release
#   2  adds the pending security updates, and creates the system accounts in another order
#   3  adds a kernel argument, and a package whose account takes IDs that the derived images use
mirror=${DEBIAN_MIRROR:-http://deb.debian.org/debian}
sources="deb $mirror bookworm main"
packages=systemd-sysv,udev,linux-image-cloud-amd64,zstd,e2fsprogs,fdisk,iproute2,sudo,cloud-init,cloud-guest-utils,apt
kernel_arguments=

if [ "${build:?}" = 1 ]; then
  packages+=,dbus
  late_packages=openssh-server
else
  sources+=$'\n'"deb ${DEBIAN_SECURITY_MIRROR:-$mirror-security} bookworm-security main"
  packages+=,openssh-server
  late_packages=dbus
fi
if [ "$build" = 3 ]; then
  late_packages+=' uuid-runtime'
  kernel_arguments=page_alloc.shuffle=1
fi

# Prints the host's proxy, and whether it accepts an expired snapshot of the archive.
apt_settings() {
  apt-config dump | grep -E '^Acquire::(http|Check-)' || true
}
