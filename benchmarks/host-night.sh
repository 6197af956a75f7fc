#!/usr/bin/env bash
# host-night.sh [--keep DIR] [--rounds N] [--all] IMAGE.raw NEW-FILES...: times a host's first backups and its next night, with
# 'intarsia nightly' and with a loop over virtnbdbackup. There is one paused VM for each directory NEW-FILES. All start from IMAGE.raw, an
# ext4 file system without a partition table, with room for NEW-FILES and 200 MB of logs. During the night, each VM installs its NEW-FILES,
# upgrades every 30th file and appends to 20 logs. The kernel's driver makes these changes, and QEMU replays them.
# --all times 'intarsia backup --all' instead. --keep DIR keeps the disks and the changes for later runs.
# Needs root, virtnbdbackup, qemu-utils, and a running libvirtd without other VMs.
# Targets for four VMs: at most 0.65 times virtnbdbackup's time for the first backups, and 1.05 times for the night.
set -euo pipefail
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
intarsia=${INTARSIA_COMMAND:-$home/intarsia}
keep='' rounds=3 all=''
while [[ ${1-} == --* ]]; do
  case $1 in
  --keep) keep=$(realpath -m -- "$2") && shift ;;
  --rounds) rounds=$2 && shift ;;
  --all) all=yes ;;
  *) echo "unknown option $1" >&2 && exit 2 ;;
  esac
  shift
done
(($# >= 2)) || { echo "usage: host-night.sh [--keep DIR] [--rounds N] [--all] IMAGE.raw NEW-FILES..." >&2 && exit 2; }
image=$1
shift
export LIBVIRT_DEFAULT_URI=qemu:///system LC_ALL=C.UTF-8
others=$(virsh -q list --all --name)
[ -z "$others" ] || { echo "libvirt has other VMs, which would be backed up too" >&2 && exit 1; }
work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-host-night.XXXXXX")
inputs=${keep:-$work/inputs} root=$work/root vms=$(seq -f benchmark-%g $#)
export INTARSIA_STORE=$work/store

remove_vms() {
  for vm in $vms; do virsh -q "destroy $vm; undefine --checkpoints-metadata $vm" &>/dev/null || true; done
}
trap 'remove_vms; umount -q "$root" || true; rm -rf --one-file-system "$work"' EXIT

# append_logs PREFIX LINES
append_logs() {
  mkdir -p "$root/log"
  for log in {1..20}; do seq -f "$1 service[$log]: request %.0f answered" "$2" >>"$root/log/$log.log"; done
}

upgrade_files() {
  python3 - "$root" <<'END'
import os, sys
paths = sorted(os.path.join(top, name) for top, _, names in os.walk(sys.argv[1]) for name in names if not top.endswith("/log"))
for path in [p for p in paths if os.path.isfile(p) and not os.path.islink(p) and os.path.getsize(p) <= 7 << 20][29::30]:
    with open(path, "rb") as old, open(path + ".new", "wb") as new:
        new.write(b"upgraded\n" + old.read())
    os.replace(path + ".new", path)
END
}

# prepare VM NEW-FILES: VM.qcow2, and in VM.writes one file for each run of changed blocks, named after its offset.
prepare() {
  [ ! -d "$inputs/$1.writes" ] || return 0
  cp --sparse=always "$image" "$work/before.raw"
  mount -o loop "$work/before.raw" "$root"
  append_logs "monday $1" 200000
  umount "$root"
  qemu-img convert -f raw -O qcow2 "$work/before.raw" "$inputs/$1.qcow2"
  cp --sparse=always "$work/before.raw" "$work/after.raw"
  mount -o loop "$work/after.raw" "$root"
  upgrade_files
  cp -a "$2/." "$root/installed"
  append_logs "tuesday $1" 10000
  umount "$root"
  mkdir "$work/writes"
  python3 - "$work" <<'END'
import itertools, sys
with open(f"{sys.argv[1]}/before.raw", "rb") as before, open(f"{sys.argv[1]}/after.raw", "rb") as after:
    while new := after.read(4 << 20):
        start, old = before.tell(), before.read(len(new))
        blocks = range(0, len(new), 4096) if old != new else []
        for changed, run in itertools.groupby(blocks, lambda at: old[at:at + 4096] != new[at:at + 4096]):
            if changed:
                run = list(run)
                with open(f"{sys.argv[1]}/writes/{start + run[0]}", "wb") as write:
                    write.write(new[run[0]:run[-1] + 4096])
END
  rm "$work/before.raw" "$work/after.raw"
  chmod -R a+rX "$work/writes"
  mv "$work/writes" "$inputs/$1.writes"
}

# start_vm VM
start_vm() {
  cp "$inputs/$1.qcow2" "$work/$1.qcow2"
  virsh -q define /dev/stdin >/dev/null <<END
<domain type='qemu'><name>$1</name><memory unit='MiB'>64</memory><os><type>hvm</type></os><devices>
<disk type='file' device='disk'><driver name='qemu' type='qcow2'/><source file='$work/$1.qcow2'/><target dev='vda' bus='virtio'/></disk>
</devices></domain>
END
  virsh -q start --paused "$1" >/dev/null
}

# replay VM: QEMU prints nothing unless a write fails.
replay() {
  local write='qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend "write -q -s %p %f %s"'
  if find "$inputs/$1.writes" -type f -printf "qemu-monitor-command $1 --hmp '$write'\n" | virsh -q 2>&1 | grep -i -e error -e denied; then
    exit 1
  fi
}

# The job keeps its state in the home directory.
ours() {
  if [ -n "$all" ]; then "$intarsia" backup --all; else HOME=$work "$intarsia" nightly --config "$work/nightly.toml"; fi
}

# theirs LEVEL
theirs() {
  for vm in $vms; do virtnbdbackup -d "$vm" -o "$work/backups/$vm" -S "$work" --compress -l "$1" || return; done
}

# seconds COMMAND...: the wall time, including a sync. Each tool finds its program and the disks in the page cache.
seconds() {
  cat "$work"/*.qcow2 >/dev/null
  "$intarsia" --version >/dev/null
  virtnbdbackup --version >/dev/null
  sync
  local start=$EPOCHREALTIME
  "$@" >"$work/output" 2>&1 || { tail -5 "$work/output" >&2; exit 1; }
  sync -f "$work"
  echo "$start $EPOCHREALTIME" | awk '{ print $2 - $1 }'
}
mebibytes() { du -sm "$work/$1" | cut -f1; }

# back_up NAME LEVEL: appends both tools' seconds and total MiB to the results of NAME.
back_up() {
  local a b
  a=$(seconds ours)
  b=$(seconds theirs "$2")
  echo "$a $b $(mebibytes store) $(mebibytes backups)" >>"$work/$1.results"
}

# verify VM
verify() {
  "$intarsia" -q checkout "$1" "$work/restored.raw" --no-sync
  virsh -q destroy "$1" >/dev/null
  qemu-img compare -q -f raw -F qcow2 "$work/restored.raw" "$work/$1.qcow2" || { echo "the restored disk of $1 differs" >&2; exit 1; }
  rm "$work/restored.raw"
}

# round NUMBER
round() {
  for vm in $vms; do start_vm "$vm"; done
  "$intarsia" init >/dev/null
  mkdir "$work/backups"
  back_up 'first backups' full
  for vm in $vms; do replay "$vm"; done
  back_up night inc
  if [ "$1" = "$rounds" ]; then
    for vm in $vms; do verify "$vm"; done
  fi
  remove_vms
  rm -rf "$work"/{store,backups,.local,*.qcow2}
}

# median NAME COLUMN
median() { cut -d' ' -f"$2" "$work/$1.results" | sort -n | sed -n "$(((rounds + 1) / 2))p"; }
row() {
  echo "$(median "$1" 1) $(median "$1" 2) $(median "$1" 3) $(median "$1" 4)" |
    awk -v name="$1" '{ printf "| %s | %.2f | %.2f | %.2f | %d | %d |\n", name, $1, $2, $1 / $2, $3, $4 }'
}

chmod 777 "$work"
mkdir -p "$inputs" "$root"
printf 'gc = false\nverify = false\n' >"$work/nightly.toml"
"$intarsia" --version >/dev/null # builds it, if necessary
for vm in $vms; do
  prepare "$vm" "$1"
  shift
done
((rounds > 0)) || exit 0
for ((number = 1; number <= rounds; number++)); do round $number; done
printf '| %d VMs | Intarsia, s | virtnbdbackup, s | ratio | Intarsia, total MiB | virtnbdbackup, total MiB |\n|---|--:|--:|--:|--:|--:|\n' "$(wc -w <<<"$vms")"
for name in 'first backups' night; do row "$name"; done
