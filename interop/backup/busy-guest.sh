#!/bin/bash
# busy-guest.sh: backs up a Linux guest that writes without pause to a qcow2 disk and a raw disk, and disturbs it between backups.
# Each version is compared with a full copy that nbdcopy takes from the same backup job.
# Needs root on Debian, libvirtd at qemu:///system, and the packages busybox-static, cpio, jq and libnbd-bin. It downloads Debian's cloud kernel.
set -Eeuo pipefail
intarsia=${INTARSIA_COMMAND:-$(cd -- "$(dirname -- "$0")/../.." && pwd -P)/intarsia}
work=$(mktemp -d) vm=busy-guest-$$ virsh=$(command -v virsh)
export INTARSIA_STORE=$work/store LIBVIRT_DEFAULT_URI=qemu:///system
v() { "$virsh" -q "$@" >/dev/null; }
trap 'v destroy $vm || true; v undefine --snapshots-metadata $vm || true; rm -rf "$work"' EXIT
trap 'echo "busy-guest.sh: failed at line $LINENO" >&2' ERR
chmod 755 "$work"
cd "$work"

apt-get -qq download "$(apt-cache depends linux-image-cloud-amd64 | sed -n 's/.*Depends: //p' | head -n 1)" 2>/dev/null
dpkg -x linux-image-*.deb kernel
mkdir -p guest/bin guest/dev bin
cp /bin/busybox guest/bin/
find kernel -name 'virtio*.ko' -path '*/drivers/*' \( -path '*/virtio/*' -o -path '*/block/*' \) -exec cp {} guest/ \;
cat >guest/init <<'END'
#!/bin/busybox sh
/bin/busybox --install /bin
mount -t devtmpfs dev /dev
until [ -e /dev/vdb ]; do for module in /*.ko; do insmod $module 2>/dev/null; done; done
echo writing
while :; do
  for disk in vda vdb; do dd if=/dev/urandom of=/dev/$disk bs=512 seek=$((RANDOM * 15 + RANDOM % 15)) count=$((RANDOM % 9 + 1)) oflag=direct 2>/dev/null; done
done
END
chmod +x guest/init
(cd guest && find . | cpio --quiet -o -H newc) >initrd

# Half of each disk has data, so a full read is at least 128 MiB.
truncate -s 256M vdb.raw
qemu-io -f raw -c 'write -q -P 1 0 128M' vdb.raw
qemu-img convert -O qcow2 vdb.raw vda.qcow2
disk() { echo "<disk type='file'><driver name='qemu' type='$2'/><source file='$work/$1.$2'/><target dev='$1' bus='virtio'/></disk>"; }
v define /dev/stdin <<END
<domain type='qemu'><name>$vm</name><memory unit='MiB'>192</memory>
<os><type arch='x86_64'>hvm</type><kernel>$(echo "$work"/kernel/boot/vmlinuz-*)</kernel><initrd>$work/initrd</initrd><cmdline>console=ttyS0 quiet</cmdline></os>
<devices>$(disk vda qcow2)$(disk vdb raw)<serial type='file'><source path='$work/console'/></serial></devices></domain>
END

# Once the job has begun, this virsh copies both disks, and kills the backup if the file 'kill' exists.
cat >bin/virsh <<END
#!/bin/sh
$virsh "\$@" || exit
case \$* in *backup-begin*)
  socket=\$(echo /var/lib/libvirt/qemu/domain-\$($virsh -q domid $vm)-*/intarsia.sock)
  for disk in vda vdb; do nbdcopy "nbd+unix:///\$disk?socket=\$socket" $work/\$disk.expected; done
  [ ! -e $work/kill ] || kill -KILL \$PPID
esac
END
chmod +x bin/virsh

boot() {
  rm -f console
  v "$@"
  timeout 1200 sh -c 'until grep -qs writing console; do sleep 1; done'
}

# back_up WHEN VDA VDB: VDA and VDB say how each disk must be read, 'changes' or 'full'.
back_up() {
  sleep 2
  PATH=$work/bin:$PATH "$intarsia" --json backup $vm >result
  for disk in vda vdb; do
    "$intarsia" -q checkout $vm $disk.actual --disk $disk --no-sync
    cmp $disk.expected $disk.actual
  done
  read=$(jq -r '[.[0].disks[] | if .whyInFull then "full" elif .readBytes > 0 and .readBytes < 64e6 then "changes" else .readBytes end] | join(" ")' result)
  echo "$1: identical; read $(jq -c '[.[0].disks[].readBytes]' result) bytes ($read)"
  [ "$read" = "$2 $3" ]
}

"$intarsia" -q init
# libvirt 9.0 takes no internal snapshot of a VM with a raw disk, and a revert would restore the definition without it.
v detach-disk $vm vdb --config
v snapshot-create-as $vm start
attach() { disk vdb raw | v attach-device $vm /dev/stdin --config; }
attach
boot start $vm
back_up "first backup" full full
back_up "undisturbed" changes changes

overlays() { v snapshot-create-as $vm --disk-only --no-metadata --diskspec "vda,file=$work/vda.$1" --diskspec "vdb,file=$work/vdb.$1" && sleep 3; }
overlays a
v blockcommit $vm vda --active --pivot
v blockcommit $vm vdb --active --pivot
back_up "after a snapshot and a block commit" changes changes
overlays b
v blockcommit $vm vdb --active --pivot
back_up "with an overlay on vda" full changes
v blockcommit $vm vda --active --pivot
back_up "after its block commit" full changes

v blockresize $vm vdb 320MiB
back_up "after resizing vdb" changes full

touch kill
if PATH=$work/bin:$PATH "$intarsia" backup $vm; then exit 1; fi
rm kill
back_up "after a killed backup" changes changes

v snapshot-revert $vm start --force
attach
boot start $vm
back_up "after a snapshot revert" full full
v destroy $vm
boot start $vm
back_up "after a restart of QEMU" full full
back_up "undisturbed" changes changes

v destroy $vm
before=$(sha256sum vda.qcow2 vdb.raw; stat -c '%u %g %a %y %z' vda.qcow2 vdb.raw)
"$intarsia" backup $vm
[ "$before" = "$(sha256sum vda.qcow2 vdb.raw; stat -c '%u %g %a %y %z' vda.qcow2 vdb.raw)" ]
echo "stopped: the files are unchanged"
