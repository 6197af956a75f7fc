# shellcheck shell=bash disable=SC2154
# Sourced after cluster.sh: VMs that run guest-init.sh.

kernel_arguments='console=ttyS0 quiet cryptomgr.notests no_timer_check'

# Creates /shared/disk.raw, and the initramfs with the checksums of that disk.
create_guest() {
  local root=$work/guest
  mkdir -p "$root"/{bin,dev}
  cp "$system/usr/bin/busybox" "$root/bin/"
  install "$here/guest-init.sh" "$root/init"
  find "$system/opt/kernel" -name 'virtio_blk.ko.xz' -exec xzcat {} + >"$root/virtio_blk.ko"
  cp "$system"/opt/kernel/boot/vmlinuz-* "$work/shared/kernel"
  python3 "$here/disk.py" create "$work/shared/disk.raw" >"$root/checksums"
  (cd "$root" && find . | bin/busybox cpio -o -H newc) >"$work/shared/initrd"
}

# domain NAME CONSOLE SETTINGS LIVE...: prints a VM with the guide's definition of each disk, and settings for guest-init.sh.
domain() {
  local live targets=(vda vdb) disks=
  for live in "${@:4}"; do
    disks+=$(example nodes.md xml | sed "s|live/vm1|live/$live|; s|'vda'|'${targets[0]}'|")
    targets=("${targets[@]:1}")
  done
  cat <<END
<domain type='qemu'><name>$1</name><uuid>$(md5sum <<<"$1" | cut -c 1-32)</uuid><memory unit='MiB'>192</memory>
<os><type arch='x86_64'>hvm</type><kernel>/shared/kernel</kernel><initrd>/shared/initrd</initrd>
<cmdline>$kernel_arguments $3</cmdline></os>
<devices>$disks
<serial type='file'><source path='/shared/$2.console' append='on'/></serial></devices></domain>
END
}

# start_vm HOST NAME: runs a VM on the live image of that name.
start_vm() {
  domain "$2" "$2" '' "$2" >"$work/shared/$2.xml"
  on "$1" virsh -q define "/shared/$2.xml"
  on "$1" virsh -q start "$2"
  keeps_working "$2"
}

# count VM read|wrote
count() { grep -c "^$2 " "$work/shared/$1.console" || true; }

# has_reached VM read|wrote COUNT
has_reached() {
  ! grep -E 'FAILED|I/O error|Kernel panic' "$work/shared/$1.console" >&2 || fail "$1 saw an error"
  [ "$(count "$1" "$2")" -ge "$3" ]
}

# keeps_working VM...: waits for five more reads and writes. Nothing resumes a VM that QEMU has paused because of an error.
keeps_working() {
  local vm reads writes
  for vm; do
    reads=$(count "$vm" read) writes=$(count "$vm" wrote)
    eventually has_reached "$vm" read $((reads + 5))
    eventually has_reached "$vm" wrote $((writes + 5))
  done
}

# keeps_reading VM...: the same while the database is down, when flushes wait.
keeps_reading() {
  local vm
  for vm; do eventually has_reached "$vm" read $(($(count "$vm" read) + 5)); done
}

# check_disk FILE WRITES [OFFSET]: compares a disk in /shared with what the guest has written, and deletes it.
check_disk() {
  python3 "$here/disk.py" check "$work/shared/$1" "${@:2}"
  rm "$work/shared/$1"
}
