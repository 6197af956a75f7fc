#!/usr/bin/env bash
# virtnbdbackup.sh IMAGE.raw: times a full backup, an incremental one and a restore against virtnbdbackup. Between the backups, 1 % of the
# disk's 64 KiB clusters get 8 KiB of new data. Each tool has its own paused VM. Needs root, a running libvirtd, virtnbdbackup and qemu-utils.
# Target: at most twice virtnbdbackup's time for the incremental backup.
set -euo pipefail
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
intarsia=${INTARSIA_COMMAND:-$home/intarsia}
work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-virtnbdbackup.XXXXXX")
ours=benchmark-$$-a theirs=benchmark-$$-b
export INTARSIA_STORE=$work/store LIBVIRT_DEFAULT_URI=qemu:///system LC_ALL=C.UTF-8
trap 'for vm in $ours $theirs; do virsh -q "destroy $vm; undefine --checkpoints-metadata $vm" &>/dev/null || true; done; rm -rf "$work"' EXIT

# seconds INPUT COMMAND...: the wall time, including a sync. Each tool finds its program and its input in the page cache.
seconds() {
  find "$work/$1" -type f -exec cat {} + >/dev/null
  shift
  "$1" --version >/dev/null
  sync
  local start=$EPOCHREALTIME
  "$@" >"$work/output" 2>&1 || { tail -5 "$work/output" >&2; exit 1; }
  sync -f "$work"
  echo "$start $EPOCHREALTIME" | awk '{ print $2 - $1 }'
}
mebibytes() { du -sm "$work/$1" | cut -f1; }
row() { awk -v name="$1" -v a="$2" -v b="$3" 'BEGIN { printf "| %s | %.1f | %.1f | %.2f |\n", name, a, b, a / b }'; }

# back_up NAME LEVEL
back_up() {
  local a b
  a=$(seconds $ours.qcow2 "$intarsia" backup $ours)
  b=$(seconds $theirs.qcow2 virtnbdbackup -d $theirs -o "$work/backups" -S "$work" --compress -l "$2")
  row "$1 backup, s" "$a" "$b"
  row "stored after it, MiB" "$(mebibytes store)" "$(mebibytes backups)"
}

chmod 777 "$work"
for vm in $ours $theirs; do
  qemu-img convert -f raw -O qcow2 "$1" "$work/$vm.qcow2"
  virsh -q define /dev/stdin >/dev/null <<END
<domain type='qemu'><name>$vm</name><memory unit='MiB'>64</memory><os><type>hvm</type></os><devices>
<disk type='file' device='disk'><driver name='qemu' type='qcow2'/><source file='$work/$vm.qcow2'/><target dev='vda' bus='virtio'/></disk>
</devices></domain>
END
  virsh -q start --paused $vm >/dev/null
done
"$intarsia" init >/dev/null

printf '| | Intarsia | virtnbdbackup | ratio |\n|---|--:|--:|--:|\n'
back_up full full
for vm in $ours $theirs; do
  python3 - $vm "$(stat -L -c %s "$1")" <<'END' | virsh -q >/dev/null
import random, sys
random.seed(1)
clusters = int(sys.argv[2]) >> 16
for cluster in random.sample(range(clusters // 8, clusters), clusters // 100):
    write = f"write -q -P {cluster % 255 + 1} {cluster << 16} 8k"
    print(f"""qemu-monitor-command {sys.argv[1]} --hmp 'qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend "{write}"'""")
END
done
back_up incremental inc
a=$(seconds store "$intarsia" checkout $ours "$work/restored.qcow2" --format qcow2)
b=$(seconds backups virtnbdrestore -i "$work/backups" -o "$work/restored")
row "restore, s" "$a" "$b"
virsh -q destroy $ours >/dev/null
qemu-img compare -q "$work/restored.qcow2" "$work/$ours.qcow2" || { echo "the restored disk differs" >&2; exit 1; }
