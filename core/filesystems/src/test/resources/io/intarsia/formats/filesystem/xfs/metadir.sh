#!/bin/sh
# Makes the fixtures of XfsMetadirTest in the current directory. Needs root, and Linux and xfsprogs 6.13 or later.
set -eu
seq 20000 >numbers
printf '%s\n' / '0 0' 'd--755 0 0' 'dir d--755 0 0' 'numbers ---644 0 0 numbers' '$' '$' >proto
format() { truncate -s 64M "$1" && mkfs.xfs -q --unsupported -d agcount=2 -l size=20m -p proto "$@"; }

truncate -s 32M realtime
format clean -m metadir=1,uquota,gquota,pquota -r rtdev=realtime
gzip -9 <clean >metadir.img.gz
xfs_db -r -R realtime -c 'agf 0' -c 'print freeblks' -c 'agf 1' -c 'print freeblks' clean

format dirty -m metadir=1
mkdir m
mount -o loop dirty m
echo logged >m/dir/late
xfs_io -c fsync m/dir/late
xfs_io -x -c 'shutdown -f' m
umount m
gzip -9 <dirty >metadir-dirty.img.gz
rm -r numbers proto realtime clean dirty m
