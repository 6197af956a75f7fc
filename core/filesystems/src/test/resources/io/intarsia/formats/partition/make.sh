#!/bin/sh
# Makes the fixtures of RealVolumesTest in the current directory. Run it as root in a disposable VM that has mdadm, lvm2 and the
# kernel's loop, raid0, raid1, dm-raid, dm-snapshot and dm-thin-pool drivers.
#
# SET.img.gz holds two devices of equal size. kernel.txt has a line for each volume: the set, the name, and the SHA-256 of what Linux read.
set -eu
: >kernel.txt

start() {
  set=$1
  rm -f a b
  truncate -s "$2" a b
  A=$(losetup -f) && losetup "$A" a
  B=$(losetup -f) && losetup "$B" b
}

finish() {
  losetup -d "$A" 2>/dev/null || true
  losetup -d "$B"
  cat a b | gzip -9 >"$set.img.gz"
  rm a b
}

# fill DEVICE TEXT FIRST COUNT: writes distinct blocks of 64 KiB that compress well
fill() {
  for n in $(seq "$3" $(($3 + $4 - 1))); do printf '%-65536s' "$2 $n"; done >data
  dd if=data of="$1" bs=64k seek="$3" conv=fsync 2>/dev/null
  rm data
}

record() { echo "$set $1 $(sha256sum <"$2" | cut -c1-64)" >>kernel.txt; }

# array SET METADATA LEVEL
array() {
  start "$1" 3M
  name=--name=data volume=md/data
  [ "$2" != 0.90 ] || name= volume=md/7
  mdadm --create /dev/md7 --run --quiet --assume-clean --homehost=host $name -e "$2" -l "$3" -n 2 "$A" "$B"
  fill /dev/md7 old 0 16
}

stop_array() {
  record $volume /dev/md7
  mdadm --quiet --stop /dev/md7
  finish
}

lose_first_member() {
  mdadm --quiet /dev/md7 --fail "$A"
  sleep 1
  mdadm --quiet /dev/md7 --remove "$A"
  fill /dev/md7 new 0 16
}

for version in 0.90 1.0 1.1 1.2; do
  array md-$version $version 1
  stop_array
done

for version in 0.90 1.2; do
  array md-stale-$version $version 1
  lose_first_member
  stop_array

  array md-rebuilding-$version $version 1
  lose_first_member
  mdadm --zero-superblock "$A"
  echo 512 >/sys/block/md7/md/sync_max
  mdadm --quiet /dev/md7 --add "$A"
  sleep 2
  stop_array
done

array md-striped 1.0 0
mdadm --quiet --stop /dev/md7
finish

# stop_group VOLUME...
stop_group() {
  for volume; do record vg/$volume /dev/vg/$volume; done
  lvm vgchange -an vg
  finish
}

for state in raid1 raid1-stale; do
  start lvm-$state 4M
  lvm vgcreate -s 256k vg "$A" "$B"
  lvm lvcreate --type raid1 --regionsize 256k -L 1m -n data vg
  fill /dev/vg/data old 0 16
  if [ $state = raid1-stale ]; then
    lvm vgchange -an vg
    losetup -d "$A"
    lvm vgchange -ay --activationmode degraded vg
    fill /dev/vg/data new 0 16
  fi
  stop_group data
done

# The pool spans both devices, and the large volume needs a B-tree of two levels.
start lvm-thin 14M
lvm vgcreate -s 256k vg "$A" "$B"
lvm lvcreate -L 1m -n base vg
fill /dev/vg/base base 0 16
lvm lvchange -an -pr vg/base
lvm lvcreate -T -L 20m --chunksize 64k --poolmetadatasize 2m --poolmetadataspare n vg/pool
lvm lvcreate -T vg/pool -V 24m -n large
fill /dev/vg/large late 100 200
fill /dev/vg/large early 0 70
lvm lvcreate -s -kn -n copy vg/large
fill /dev/vg/large changed 60 15
fill /dev/vg/copy last 383 1
blkdiscard -o 8388608 -l 262144 /dev/vg/large
lvm lvcreate -s --thinpool pool -n derived vg/base
fill /dev/vg/derived derived 3 2
lvm lvcreate -T vg/pool -V 1m -n empty
lvm lvchange -ay vg/base
stop_group base large derived empty copy

start lvm-thin-on-raid1 8M
lvm vgcreate -s 256k vg "$A" "$B"
lvm lvcreate --type raid1 --regionsize 256k -L 2m -n pool vg
lvm lvcreate --type raid1 --regionsize 256k -L 2m -n metadata vg
lvm lvconvert -y --type thin-pool --chunksize 128k --poolmetadata vg/metadata --poolmetadataspare n vg/pool
lvm lvcreate -T vg/pool -V 2m -n data
fill /dev/vg/data late 9 6
fill /dev/vg/data early 0 3
stop_group data
