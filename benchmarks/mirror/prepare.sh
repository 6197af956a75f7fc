#!/bin/bash
# prepare.sh DEBIAN.raw: fills the bucket for mirror.sh, which runs this in its directory on a simulated host.
set -euo pipefail
i() { "$INTARSIA_COMMAND" -q --key-file key --store "$@" >/dev/null; }

back_up() { # VM DISK
  virsh -q define /dev/stdin <<END
<domain type='qemu'><name>$1</name><memory unit='MiB'>512</memory><os><type arch='x86_64' machine='pc'>hvm</type></os><features><acpi/></features>
<devices><disk type='file'><driver name='qemu' type='raw'/><source file='$2'/><target dev='vda' bus='virtio'/></disk><video><model type='vga'/></video>
<serial type='pty'><log file='/var/log/libvirt/$1.console'/></serial></devices></domain>
END
  i ten-vms backup "$1"
}

rm -rf ten-vms many-records
head -c 32 /dev/urandom >key
i ten-vms init --encrypt
back_up debian "$1"
for n in {1..9}; do
  head -c 540000000 /dev/zero | openssl enc -aes-128-ctr -K "$(printf %032d "$n")" -iv "$(printf %032d 0)" >filler.raw
  truncate -s 1G filler.raw
  back_up "filler$n" "$PWD/filler.raw"
done
i ten-vms mirror "writer:$BUCKET/ten-vms"

i many-records init --encrypt
i many-records pull debian ./ten-vms
needed=$(du -sb many-records/packs | cut -f1)
rm -rf ten-vms filler.raw
i many-records describe debian "a record to repeat"
target=$(dirname "$0")/../target
"$JAVA_HOME/bin/java" --enable-native-access=ALL-UNNAMED -cp "$target/classes:$target/lib/*" io.intarsia.benchmarks.ManyRecords many-records key 10000
i many-records mirror "writer:$BUCKET/many-records"
rm -rf many-records
echo "$needed" >needed-bytes
