#!/busybox/busybox sh
# shellcheck shell=sh
# The first process of the VM. /start configures the network and executes the agent. If that exits, the kernel panics and QEMU ends.
set -e
/busybox/busybox --install -s /busybox
export PATH=/busybox
mkdir -p /dev /etc /image /proc /run/lock /scratch /spare /sys /tmp
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mount -t devtmpfs devtmpfs /dev
ln -s /proc/self/mounts /etc/mtab

for module in /modules/*.ko; do
  insmod "$module" 2>/dev/null || true # some are only for certain processors
done
rm -rf /modules

until set -- /dev/vport* && test -e "$1"; do
  usleep 10000
done
# shellcheck source=/dev/null
. /start
