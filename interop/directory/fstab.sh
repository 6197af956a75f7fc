#!/bin/bash
# fstab.sh DIR: tests the guide's fstab line. DIR has the stores 'store' and 'other', and bin/intarsia. Run it with 'unshare --mount'.
set -eux
source=$(cd -- "$(dirname -- "$0")/../.." && pwd -P)
cd "$1"
export PATH=$PWD/bin:$PATH
containers=()
trap 'kill "${containers[@]}" 2>/dev/null || :; umount -l live library second 2>/dev/null || :' EXIT

# refused TEXT COMMAND...
refused() {
  if "${@:2}" 2>message; then exit 1; fi
  cat message
  grep -qF -- "$1" message
}

# Starts a process that keeps a copy of the current mounts, as a container does.
start_container() {
  read -r container < <(exec unshare --mount sh -c 'echo $$; exec sleep 600' 2>/dev/null)
  containers+=("$container")
}

# mount(8) and umount(8) ignore the PATH.
mkdir disk live library second helpers
cp "$source/app/cli/src/package/umount.sh" helpers/umount.fuse.intarsia
mount -t overlay -o "lowerdir=$PWD/helpers:$PWD/bin:/sbin/" helpers /sbin/
mount -t tmpfs disk disk
mv store disk/
options=$(awk '$3 == "fuse.intarsia" { print $4 }' "$source/docs/guides/live-directory.md")
cat >fstab <<END
$PWD/disk/store $PWD/live fuse.intarsia $options 0 0
$PWD/disk/store $PWD/library fuse.intarsia ${options#live,} 0 0
END

mount -T fstab -a
echo written >live/file
mount -T fstab -a
[ "$(findmnt -rn -t fuse.intarsia -o TARGET | grep -cF "$PWD/")" = 2 ]
refused 'cannot be remounted' mount -o remount,ro live
refused "mounted on $PWD/live" intarsia --store disk/store mount --live second
refused 'is in use' mount -t fuse.intarsia -o live "$PWD/other" live

# The store's disk is free as soon as umount returns.
umount library
umount --no-canonicalize "$PWD/live"
mount -o remount,ro disk
cp -a disk/store .
umount disk

# Only a process that holds this store's directory is named.
mount -t fuse.intarsia -o live "$PWD/other" second
start_container
mount -t fuse.intarsia -o live "$PWD/store" live
start_container
umount second live
refused "process $container (" mount -t fuse.intarsia -o live "$PWD/store" live
kill "${containers[@]}"
containers=()
flock second true
flock live true
