#!/bin/sh
# umount.sh DIR [OPTION...]: the helper that umount(8) runs for the type fuse.intarsia.
#
# It waits until the mount's process has closed the store, because systemd unmounts the store's own disk next.
# A process in the background locks the directory below its mount until it exits.
set -eu
device=$(findmnt --noheadings --raw --first-only --direction backward --output MAJ:MIN --mountpoint "$1") || device=
umount --internal-only "$@"

# The process keeps running after a lazy unmount, or while the file system is mounted elsewhere.
for option; do
  [ "$option" != -l ] || exit 0
done
! grep -qs "^[0-9]* [0-9]* $device " /proc/[0-9]*/mountinfo || exit 0

# systemd allows 90 seconds.
flock --wait 80 "$1" true || echo "intarsia: $1 is unmounted, but its process is still using the store" >&2
