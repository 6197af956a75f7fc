# shellcheck shell=bash disable=SC2154
# Backs up two identical, paused VMs, one with Intarsia and one with virtnbdbackup. Sourced by scripts that set
#   intarsia  the program
#   work      a scratch directory, with the VMs' disks as VM.qcow2
#   rounds    the number of runs of each backup
ours=benchmark-$$-a theirs=benchmark-$$-b
export INTARSIA_STORE=$work/store LIBVIRT_DEFAULT_URI=qemu:///system LC_ALL=C.UTF-8
chmod 777 "$work"

remove_vms() {
  for vm in $ours $theirs; do virsh -q "destroy $vm; undefine --checkpoints-metadata $vm" &>/dev/null || true; done
}

# start_vm VM
start_vm() {
  virsh -q define /dev/stdin >/dev/null <<END
<domain type='qemu'><name>$1</name><memory unit='MiB'>64</memory><os><type>hvm</type></os><devices>
<disk type='file' device='disk'><driver name='qemu' type='qcow2'/><source file='$work/$1.qcow2'/><target dev='vda' bus='virtio'/></disk>
</devices></domain>
END
  virsh -q start --paused "$1" >/dev/null
}

# replay VM DIRECTORY: writes each file at the offset that its name gives. QEMU prints nothing unless a write fails.
replay() {
  local write='qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend "write -q -s %p %f %s"'
  if find "$2" -type f -printf "qemu-monitor-command $1 --hmp '$write'\n" | virsh -q 2>&1 | grep -i -e error -e denied; then
    exit 1
  fi
}

mebibytes() { du -sm "$1" | cut -f1; }

# measure VM DESTINATION COMMAND...: prints the wall time including a sync, the MiB stored, and the peak resident MiB.
# Each tool finds its program and its VM's qcow2 file in the page cache.
measure() {
  local before start
  before=$(mebibytes "$2")
  cat "$work/$1.qcow2" >/dev/null
  "$3" --version >/dev/null
  sync
  start=$EPOCHREALTIME
  /usr/bin/time -o "$work/peak" -f %M "${@:3}" >"$work/output" 2>&1 || { tail -5 "$work/output" >&2; exit 1; }
  sync -f "$work"
  echo "$start $EPOCHREALTIME $before $(mebibytes "$2") $(<"$work/peak")" | awk '{ print $2 - $1, $4 - $3, $5 / 1024 }'
}

# back_up NAME LEVEL: appends both tools' figures to the results of NAME.
back_up() {
  local a b
  a=$(measure $ours "$work/store" "$intarsia" backup $ours)
  b=$(measure $theirs "$work/backups" virtnbdbackup -d $theirs -o "$work/backups" -S "$work" --compress -l "$2")
  echo "$a $b" >>"$work/$1.results"
}

# three_backups LABEL WRITES: a full backup, a night after replaying the writes, and an idle night.
three_backups() {
  for vm in $ours $theirs; do start_vm "$vm"; done
  "$intarsia" init >/dev/null
  mkdir "$work/backups"
  back_up "$1 full backup" full
  for vm in $ours $theirs; do replay "$vm" "$2"; done
  back_up "$1 night" inc
  back_up "$1 idle night" inc
}

check_restored_disk() {
  "$intarsia" -q checkout $ours "$work/restored.raw" --no-sync
  virsh -q destroy $ours >/dev/null
  qemu-img compare -q -f raw -F qcow2 "$work/restored.raw" "$work/$ours.qcow2" || { echo "the restored disk differs" >&2; exit 1; }
}

end_round() {
  remove_vms
  rm -rf "$work"/{store,backups,restored.raw,*.qcow2}
}

print_header() {
  echo '| Intarsia; virtnbdbackup | seconds | ratio | stored MiB | peak memory, MiB |'
  echo '|---|--:|--:|--:|--:|'
}

# print_medians LABEL
print_medians() {
  local name column
  ((rounds > 0)) || return 0
  for name in "$1 "{'full backup',night,'idle night'}; do
    for column in {1..6}; do cut -d' ' -f"$column" "$work/$name.results" | sort -n | sed -n "$(((rounds + 1) / 2))p"; done | xargs |
      awk -v name="$name" '{ printf "| %s | %.2f; %.2f | %.2f | %d; %d | %d; %d |\n", name, $1, $4, $1 / $4, $2, $5, $3, $6 }'
  done
}
