#!/bin/bash
# Describes a disk of mkosi.sh or vmdb2.sh, as the kernel, blkid and mtools read it.
#
#   unshare --mount interop/builders/describe.sh DISK NAME
#
# Writes NAME.identity, and NAME.files with the output of manifest.py. Each initramfs appears as a directory.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
disk=$1 name=$2
work=$(mktemp -d)
mount -t tmpfs work "$work"
trap 'umount --lazy "$work" && rmdir "$work"' EXIT
root=$work/root
mkdir "$work"/{lower,upper,overlay,root}

table=$(sfdisk --json "$disk")
mapfile -t offsets < <(jq '.partitiontable.partitions[].start * 512' <<<"$table")
mount -o "ro,loop,offset=${offsets[-1]}" "$disk" "$work/lower"
mount -t overlay -o "lowerdir=$work/lower,upperdir=$work/upper,workdir=$work/overlay" root "$root"
[ ${#offsets[@]} = 1 ] || mcopy -s -i "$disk@@${offsets[0]}" :: "$root/boot"

{
  jq -r '.partitiontable | "disk=\(.id)", (.partitions[] | select(.uuid) | "partition-\(.name)=\(.uuid)") | ascii_downcase' <<<"$table"
  for offset in "${offsets[@]}"; do
    echo "volume-$offset=$(blkid --probe --offset "$offset" -s UUID -o value "$disk")"
  done
  echo "hostname=$(<"$root/etc/hostname")"
  sed -En 's/^[0-9a-f]{32}$/machine=&/p' "$root/etc/machine-id"
  find "$root/etc/ssh" -name 'ssh_host_*.pub' -exec awk '{ print $1 "=" $2 }' {} + | sort
} >"$name.identity"

mapfile -t archives < <(find "$root/boot" -type f -name '*initrd*')
for archive in "${archives[@]}"; do
  mv "$archive" "$work/archive"
  mkdir "$archive"
  zstd -dc "$work/archive" | cpio --quiet -id -D "$archive"
done

xargs -a "$name.identity" "$here/manifest.py" "$root" | LC_ALL=C sort -u >"$name.files"
sed -n '\|^/var/lib/dbus/machine-id\t|p' "$name.files" >>"$name.identity"
