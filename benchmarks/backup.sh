#!/bin/sh
# backup.sh IMAGE.raw: backs up a paused VM of the host's libvirt with that disk, overwrites 1 % of it in pieces of 1 MiB all over the disk, and backs it up again.
# The second version is compared with the disk. Needs root.
set -eu
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
intarsia=${INTARSIA_COMMAND:-$home/intarsia}
work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-backup.XXXXXX")
vm=benchmark-$$
v() { virsh -q -c qemu:///system "$@"; }
trap 'v destroy "$vm" 2>/dev/null || true; v undefine "$vm" || true; rm -rf "$work"' EXIT
export INTARSIA_STORE="$work/store"

chmod 755 "$work"
qemu-img convert -f raw -O qcow2 "$1" "$work/disk.qcow2"
mebibytes=$(($(stat -L -c %s "$1") >> 20))
v define /dev/stdin <<END
<domain type='qemu'><name>$vm</name><memory unit='MiB'>32</memory><os><type>hvm</type></os><devices>
<disk type='file' device='disk'><driver name='qemu' type='qcow2'/><source file='$work/disk.qcow2'/><target dev='vda' bus='virtio'/></disk>
</devices></domain>
END
"$intarsia" init >/dev/null

# back_up: prints the seconds of the whole command, and the bytes that it read.
back_up() {
  sync
  start=$(date +%s.%N)
  "$intarsia" --json backup "$vm" >"$work/result"
  echo "$start $(date +%s.%N) $(sed 's/.*"readBytes":\([0-9]*\).*/\1/' "$work/result")" | awk '{ print $2 - $1, $3 }'
}

v start --paused "$vm" >/dev/null
first=$(back_up)
for at in $(seq 50 100 $((mebibytes - 1))); do
  head -c 1M /dev/urandom >"$work/piece"
  chmod 644 "$work/piece"
  v qemu-monitor-command "$vm" --hmp "qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend \"write -q -s $work/piece ${at}M 1M\"" >/dev/null
done
second=$(back_up)
v destroy "$vm" >/dev/null
"$intarsia" checkout "$vm@2" "$work/back.raw" >/dev/null
qemu-img compare -q -f qcow2 -F raw "$work/disk.qcow2" "$work/back.raw"
echo "$first $second $mebibytes" | awk '{
  print "| backup | seconds | read |\n|---|--:|--:|"
  printf "| the first | %.1f | %.0f MiB |\n", $1, $2 / 2^20
  printf "| after 1 %% has changed | %.1f | %.0f MiB, %.1f %% of the disk |\n", $3, $4 / 2^20, 100 * $4 / 2^20 / $5
  printf "| second / first | %.2f | |\n", $3 / $1 }'
