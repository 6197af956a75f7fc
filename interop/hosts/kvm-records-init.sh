#!/usr/bin/busybox sh
# shellcheck shell=dash disable=SC3045
# The first process of the guest of kvm-records.sh. It appends numbered records to a file, and prints each one once it is synced.
# A record has the boot ID, so a lost one cannot be written again.
set -eu
export PATH=/usr/bin
/usr/bin/busybox --install -s /usr/bin
mount -t devtmpfs dev /dev
mount -t proc proc /proc
mount -t sysfs sys /sys
for module in /*.ko; do insmod "$module"; done
mount -t ext4 -o sync,errors=panic /dev/vda /data
until [ -e "$(echo /dev/vport*p1)" ]; do sleep 1; done
/usr/sbin/qemu-ga --path /dev/vport*p1 --statedir /run &

IFS=- read -r boot _ </proc/sys/kernel/random/boot_id
touch /data/records
number=$(wc -l </data/records)
# In an emulated host, each write and each new process slows down everything else.
until [ -e /run/shutdown ]; do
  number=$((number + 1))
  printf '%4095s\n' "# $number $boot" >>/data/records
  echo "# $number $boot"
  read -r -t 4 _ || true
done
umount /data
echo unmounted
poweroff -f
