#!/usr/bin/env bash
# in-guest.sh [DIR]: times a boot, a package installation and PostMark inside a Debian guest, on a live image and on a qcow2 overlay.
#
# Each run starts with an empty page cache and an empty read cache. Each figure is the median of RUNS (3). QEMU uses KVM if it can.
# DIR keeps the guest's disk for later runs. Needs root, an x86 host, mmdebstrap and a Debian mirror, which DEBIAN_MIRROR may name.
# Target: at most 1.1 times the time on qcow2.
set -euo pipefail
intarsia=${INTARSIA_COMMAND:-$(dirname -- "$0")/../intarsia}
work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-guest.XXXXXX")
guest=$(realpath -m "${1:-$work/guest}")
export INTARSIA_STORE=$work/store PATH=$PATH:/usr/sbin:/sbin
server=''
# Some cloud hosts have /dev/kvm without hardware virtualization (PVM), where an ordinary kernel does not boot.
grep -qwE 'vmx|svm' /proc/cpuinfo && accelerators=kvm:tcg || accelerators=tcg
trap '[ -z "$server" ] || kill $server; rm -rf --one-file-system "$work"' EXIT

build_guest() {
  local root=$work/root
  # shellcheck disable=SC2016
  mmdebstrap --quiet --variant=minbase --include=systemd-sysv,udev,linux-image-cloud-amd64,postmark \
    --customize-hook='chroot "$1" sh -c "cd /root && apt-get download -qq vim vim-common vim-runtime libgpm2 libsodium23"' \
    bookworm "$root" "${DEBIAN_MIRROR:-http://deb.debian.org/debian}"
  install /dev/stdin "$root/usr/local/bin/benchmark" <<'GUEST'
#!/bin/sh -e
echo '@@ boot'
dpkg -i /root/*.deb >/dev/null
sync
echo '@@ install Vim with dpkg'
printf '%s\n' 'set location /var/tmp' 'set number 5000' 'set transactions 20000' 'set size 500 30000' run quit | postmark >/dev/null
sync
echo '@@ PostMark: 5,000 files, 20,000 transactions'
GUEST
  printf '%s\n' '[Unit]' After=multi-user.target SuccessAction=poweroff-immediate FailureAction=poweroff-immediate '[Service]' Type=oneshot \
    ExecStart=/usr/local/bin/benchmark StandardOutput=tty TTYPath=/dev/ttyS0 >"$root/etc/systemd/system/benchmark.service"
  mkdir -p "$root/etc/systemd/system/graphical.target.wants" "$guest"
  ln -s ../benchmark.service "$root/etc/systemd/system/graphical.target.wants/"
  ln -s /dev/null "$root/etc/systemd/system/serial-getty@ttyS0.service"
  cp "$root"/boot/vmlinuz-* "$guest/kernel"
  cp "$root"/boot/initrd.img-* "$guest/initrd"
  mke2fs -q -t ext4 -E lazy_itable_init=0 -d "$root" "$guest/disk.new" 2G
  mv "$guest/disk.new" "$guest/disk.raw"
}

# boot WAY DRIVE: appends the time of each step to the results.
boot() {
  local last now line
  sync
  find "$guest/disk.raw" "$work/store" -type f -exec dd if={} iflag=nocache count=0 status=none \;
  last=$EPOCHREALTIME
  timeout 900 qemu-system-x86_64 -machine "accel=$accelerators" -m 1G -nodefaults -display none -serial stdio -no-reboot -drive "$2,if=virtio" \
    -kernel "$guest/kernel" -initrd "$guest/initrd" -append 'root=/dev/vda rw console=ttyS0 quiet panic=-1 mitigations=off cryptomgr.notests' 2>"$work/qemu.log" </dev/null |
    while IFS=$'\r' read -r line _; do
    [[ $line == *'@@ '* ]] || continue
    now=$EPOCHREALTIME
    echo "${line#*@@ }|$1|$last|$now" >>"$work/times"
    last=$now
  done
}

[ -e "$guest/disk.raw" ] || build_guest
"$intarsia" -q init >/dev/null
"$intarsia" -q checkin "$guest/disk.raw" debian >/dev/null
for run in $(seq "${RUNS:-3}"); do
  qemu-img create -q -f qcow2 -b "$guest/disk.raw" -F raw "$work/overlay.qcow2"
  boot qcow2 "file=$work/overlay.qcow2,format=qcow2"

  rm -rf "$work/store/read-cache" "$work/socket"
  "$intarsia" -q clone debian "vm$run" >/dev/null
  "$intarsia" nbd "live/vm$run" --listen "unix:$work/socket" >/dev/null 2>&1 &
  server=$!
  timeout 60 sh -c 'until [ -S "$0" ]; do sleep .05; done' "$work/socket"
  boot live "file=nbd+unix:///live/vm$run?socket=$work/socket,format=raw"
  kill $server
  wait $server || true
  server=''
done

python3 - "$work/times" "${RUNS:-3}" <<'PYTHON'
import collections, statistics, sys
steps = collections.defaultdict(lambda: collections.defaultdict(list))
for line in open(sys.argv[1]):
    step, way, start, end = line.split("|")
    steps[step][way].append(float(end) - float(start))
if len(steps) != 3 or any(len(ways[way]) != int(sys.argv[2]) for ways in steps.values() for way in ("qcow2", "live")):
    sys.exit("a guest did not finish all steps")
print("| seconds | qcow2 | live image | ratio |\n|---|--:|--:|--:|")
for step, ways in steps.items():
    qcow2, live = statistics.median(ways["qcow2"]), statistics.median(ways["live"])
    print(f"| {step} | {qcow2:.1f} | {live:.1f} | {live / qcow2:.2f} |")
PYTHON
