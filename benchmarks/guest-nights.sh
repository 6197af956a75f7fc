#!/usr/bin/env bash
# guest-nights.sh KIND [FILES]: what the backups of a guest cost, beside virtnbdbackup. FILES (100000) have 5 KB on average.
#   ext4  xfs-lvm  ntfs        clean, as after a freeze by the guest agent
#   ext4-dirty  xfs-dirty      the journal has to be replayed (xfs-dirty is on LVM too)
#   ntfs-dirty                 marked as dirty
#   btrfs  btrfs-zstd          with $SNAPSHOTS (5) snapshots, a day apart
#   ubuntu                     ext4 with six snaps that hold $SNAP_MB (300) MB, and get a new access time each day
#   luks                       ext4 inside LUKS
# The nights: "idle" has no write, "night" changes 1 % of the files and runs $NIGHTS (1) times, "quiet" appends one line to a log.
# The kernel changes a raw file, and QEMU repeats the writes on a paused VM, which both tools back up. "Read" is what QEMU read for a tool.
# Optional: SIZE of the disk; SETUP, a command that runs once in the guest's tree; DAY, one that replaces the 1 %; PEER=no.
# Needs root, a running libvirtd, virtnbdbackup, qemu-utils, GNU time, xfsprogs, lvm2, fdisk, btrfs-progs, ntfs-3g and squashfs-tools.
set -euo pipefail
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
intarsia=${INTARSIA_COMMAND:-$home/intarsia}
kind=${1:?KIND} files=${2:-100000} vm=nights-$$ work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-guest-nights.XXXXXX") offset=0 options=''
raw=$work/guest.raw image=$work/guest.raw tree=$work/mount/data snaps=$work/mount/var/lib/snapd/snaps
export INTARSIA_STORE=$work/store LIBVIRT_DEFAULT_URI=${LIBVIRT_DEFAULT_URI:-qemu:///system} LC_ALL=C.UTF-8
trap 'set +e; umount -q "$work/mount"; virsh -q "destroy $vm; undefine --checkpoints-metadata $vm" &>/dev/null; rm -rf --one-file-system "$work"' EXIT
chmod 777 "$work" && mkdir "$work/mount" "$work/peer"

make_volume() { # GPT and LVM, without the device mapper
  echo ,,V | sfdisk -q -X gpt "$raw"
  local loop
  loop=$(losetup -f --show -o 1M --sizelimit $(($(stat -c %s "$raw") - (2 << 20))) "$raw")
  local lvm=(-qq --driverloaded n --devices "$loop" --config 'backup { backup=0 archive=0 }')
  { vgcreate "${lvm[@]}" rhel "$loop" && lvcreate "${lvm[@]}" -an -Zn -Wn -l 100%FREE -n root rhel; } 2>/dev/null
  volume=$(lvs "${lvm[@]:1}" --noheadings --nosuffix --units b -o size rhel 2>/dev/null | xargs) offset=$((2 << 20))
  losetup -d "$loop"
}
format() {
  truncate -s "${SIZE:-$((files / 50 + 2000))M}" "$raw"
  case $kind in
  ext4* | ubuntu | luks) mke2fs -q -t ext4 -N $((files * 2 + 50000)) "$raw" && options=,noinit_itable ;;
  xfs*) make_volume && loop=$(losetup -f --show -o $offset --sizelimit "$volume" "$raw") && mkfs.xfs -q "$loop" && losetup -d "$loop" ;;
  ntfs*) mkntfs -q -F -Q "$raw" &>/dev/null && options=,compression,big_writes ;;
  btrfs) mkfs.btrfs -q "$raw" >/dev/null && options=,nodiscard ;;
  btrfs-zstd) mkfs.btrfs -q "$raw" >/dev/null && options=,nodiscard,compress=zstd:1 ;;
  *) echo "unknown kind $kind" >&2 && exit 2 ;;
  esac
}
attach() { mount -o "loop,noatime,offset=$offset$options" "$raw" "$work/mount"; }
detach() {
  [ "$kind" != ubuntu ] || touch -a "$snaps"/*
  sync -f "$work/mount"
  case $kind in ext4-dirty | xfs-dirty) xfs_io -x -c 'shutdown -f' "$work/mount" ;; esac
  umount "$work/mount"
  while [ -n "$(losetup -j "$raw")" ]; do sleep 0.2; done # ntfs-3g writes after umount has returned
  [ "$kind" != ntfs-dirty ] || ntfsfix "$raw" >/dev/null
  [ "$kind" = luks ] || return 0
  local secret=(--object 'secret,id=key,data=example') && image=$work/guest.luks
  [ -e "$image" ] || qemu-img create -q "${secret[@]}" -f luks -o key-secret=key,iter-time=10 "$image" "$(stat -c %s "$raw")"
  qemu-img convert -n --target-is-zero "${secret[@]}" -f raw "$raw" --target-image-opts "driver=luks,key-secret=key,file.filename=$image"
}

# day N: day 0 writes all files. The others replace, extend, delete or add one file in a hundred.
day() {
  python3 - "$tree" "$files" "$1" <<'END'
import os, random, sys
count, day = map(int, sys.argv[2:]); os.chdir(sys.argv[1]); random.seed(day)
words = [random.randbytes(random.randint(1, 5)).hex().encode() for _ in range(5000)]
text = b' '.join(random.choices(words, k=200_000 if day else 2_000_000))
def write(path, mode='wb'):
    size = random.randint(*random.choices([(200, 2000), (2000, 12_000), (100_000, 300_000)], [60, 39, 1])[0])
    start = random.randrange(len(text) - size)
    with open(path, mode) as file: file.write(path.encode() + text[start:start + size])
for turn, n in enumerate(random.sample(range(count), count // 100) if day else range(count)):
    path = f'{n // 10000}/{n // 100 % 100}/file-{n}'
    if not day and n % 100 == 0: os.makedirs(os.path.dirname(path))
    if not day or turn % 4 == 0: write(path, 'ab')
    elif turn % 4 == 1: write(path + '.new'); os.replace(path + '.new', path)
    elif turn % 4 == 2: write(f'{path}.{day}')
    elif os.path.exists(path): os.remove(path)
write('changed')
END
}

add_snaps() {
  mkdir -p "$snaps" "$work/app"
  for snap in {1..6}; do
    python3 - "$work/app" "$snap" "${SNAP_MB:-300}" <<'END'
import random, sys
random.seed(sys.argv[2]); text = ''.join(f'{random.randrange(10**6)} ' for _ in range(20_000))
for n in range(int(sys.argv[3]) * 10**6 // 6 // 50_000):
    with open(f'{sys.argv[1]}/{n}', 'w') as file: file.write(text[n % 50_000:][:50_000])
END
    mksquashfs "$work/app" "$snaps/app_$snap.snap" -comp xz -quiet -no-progress >/dev/null
  done
  rm -r "$work/app"
}

# replay: writes the blocks that differ from the last backup's through the VM's disk device, and prints their MiB.
replay() {
  rm -rf "$work/writes" && mkdir "$work/writes"
  python3 - "$image" "$work" <<'END'
import itertools, os, sys
now, old, at, total = os.open(sys.argv[1], os.O_RDONLY), os.open(f'{sys.argv[2]}/sent.raw', os.O_RDWR), 0, 0
while True:
    try: at = os.lseek(now, at, os.SEEK_DATA)
    except OSError: break
    a, b = os.pread(now, 1 << 20, at), os.pread(old, 1 << 20, at)
    for differs, run in itertools.groupby(range(0, len(a) * (a != b), 4096), lambda i: a[i:i + 4096] != b[i:i + 4096]):
        if differs:
            run = list(run); data = a[run[0]:run[-1] + 4096]; total += os.pwrite(old, data, at + run[0])
            with open(f'{sys.argv[2]}/writes/{at + run[0]}', 'wb') as file: file.write(data)
    at += len(a)
print(f'{total / 2**20:.2f}')
END
  local write='qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend "write -q -s %p %f %s"'
  ! find "$work/writes" -type f -printf "qemu-monitor-command $vm --hmp '$write'\n" | virsh -q 2>&1 | grep -i -e error -e denied >&2
}
start_vm() {
  cp --sparse=always "$image" "$work/sent.raw"
  qemu-img convert -f raw -O qcow2 "$image" "$work/vm.qcow2"
  virsh -q define /dev/stdin >/dev/null <<END
<domain type='qemu'><name>$vm</name><memory unit='MiB'>64</memory><os><type>hvm</type></os><devices><disk type='file' device='disk'>
<driver name='qemu' type='qcow2' discard='unmap'/><source file='$work/vm.qcow2'/><target dev='vda' bus='virtio'/></disk></devices></domain>
END
  virsh -q start --paused $vm >/dev/null
  "$intarsia" init >/dev/null
}

# measure DIRECTORY COMMAND...: prints wall seconds, CPU seconds, peak MiB, MiB read and MiB stored. A read cache does not count.
totals() { echo "$(awk '/^rchar/ { print $2 }' "/proc/$(pgrep -f "guest=$vm,")/io") $(du -sk --exclude='*cache*' "$1" | cut -f1)"; }
measure() {
  local before
  before=$(totals "$1")
  /usr/bin/time -o "$work/time" -f '%e %U %S %M' "${@:2}" >"$1.output" 2>&1 || { tail -5 "$1.output" >&2 && exit 1; }
  echo "$(<"$work/time") $before $(totals "$1")" | awk '{ printf "%.1f %.1f %d %.1f %.1f", $1, $2 + $3, $4 / 1024, ($7 - $5) / 2^20, ($8 - $6) / 1024 }'
}
# back_up NAME CHANGED-MIB LEVEL
back_up() {
  local ours theirs='- - - - -'
  ours=$(measure "$work/store" "$intarsia" backup $vm)
  grep -i warning "$work/store.output" >&2 || true
  [ "$3" = full ] || grep 'in full' "$work/store.output" >&2 || true
  [ "${PEER:-}" = no ] || theirs=$(measure "$work/peer" virtnbdbackup -U "$LIBVIRT_DEFAULT_URI" -d $vm -o "$work/peer" -S "$work" --compress -l "$3")
  echo "$ours $theirs" | awk -v row="$kind, $files | $1 | $2" '{ printf "| %s |", row; for (i = 1; i <= 5; i++) printf " %s; %s |", $i, $(i + 5); print "" }'
}
verdict() { if "${@:2}" &>"$work/why"; then echo "$1: right"; else echo "$1: WRONG: $(tail -1 "$work/why")" && status=1; fi; }
same_file() { "$intarsia" cat "$vm:/data/changed" | cmp - "$work/changed"; }
same_names() { "$intarsia" ls -R --json "$vm:/data" | grep -o 'file-[0-9][0-9.]*"' | tr -d '"' | sort -u | cmp - "$work/names"; }
same_disk() { "${@:2}" && qemu-img compare -U -f raw "$image" "$1" && rm "$1"; }

format && attach
if [[ $kind = btrfs* ]]; then btrfs -q subvolume create "$tree"; else mkdir "$tree"; fi
day 0 && (cd "$tree" && eval "${SETUP:-}")
[ "$kind" != ubuntu ] || add_snaps
[[ $kind != btrfs* ]] || for n in $(seq "${SNAPSHOTS:-5}"); do btrfs -q subvolume snapshot -r "$tree" "$work/mount/snapshot-$n" && day $((100 + n)); done
detach && attach && day 1 && detach && start_vm
echo '| guest, files | backup | changed MiB | seconds | CPU seconds | peak MiB | read MiB | stored MiB |'
echo '|---|---|--:|--:|--:|--:|--:|--:|'
back_up full - full
back_up idle 0 inc
for n in $(seq "${NIGHTS:-1}"); do
  attach && if [ -n "${DAY:-}" ]; then (cd "$tree" && eval "$DAY"); else day $((n + 1)); fi && detach
  back_up night "$(replay)" inc
done
attach && echo 'one more line' >>"$tree/changed" && cp "$tree/changed" "$work" && find "$tree" -name 'file-*' -printf '%f\n' | sort >"$work/names" && detach
back_up quiet "$(replay)" inc
status=0
[ "$kind" = luks ] || { verdict 'a changed file' same_file && verdict 'all names' same_names; }
verdict 'the restored disk' same_disk "$work/back" "$intarsia" checkout $vm "$work/back" --format qcow2 --no-sync
# A wrong restore by the peer is reported, but does not discard the run. Publish it beside the times.
[ "${PEER:-}" = no ] ||
  (verdict "virtnbdbackup's disk" same_disk "$work/theirs/vm.qcow2" virtnbdrestore -U "$LIBVIRT_DEFAULT_URI" -i "$work/peer" -o "$work/theirs")
[ "$status" = 0 ]
