#!/bin/bash
# Follows a KVM guest that writes numbered records through backups, a power failure, a restore and a move of its disk.
# kvm.sh runs each phase in a boot of its own.
#
#   kvm-records.sh back_up|recover|move
set -Eeuo pipefail
# shellcheck source=interop/hosts/assert.sh
. ./assert.sh
export INTARSIA_STORE=/var/lib/intarsia LIBVIRT_DEFAULT_URI=qemu:///system
work=/var/lib/libvirt/images/records
mkdir -p $work
cd $work

diagnose() {
  trap - ERR
  set +e -x
  tail -n 20 console /var/log/libvirt/qemu/records.log
  journalctl --no-pager -n 60
  ps --deselect --ppid 2 -o pid,stat,time,wchan,args --forest --width 200
  timeout 30 virsh qemu-monitor-command records --hmp 'info registers'
}
trap 'echo "kvm-records.sh: line $LINENO failed" >&2' ERR
trap '[ $? = 0 ] || diagnose' EXIT

# await COMMAND...
await() {
  local deadline=$((SECONDS + 400))
  until "$@"; do
    [ $SECONDS -lt $deadline ] || fail "timed out waiting for: $*"
    sleep 5
  done
}

synced() { grep -aoE '# [0-9]+ [0-9a-f]{8}' console || true; }
has_synced() { [ "$(synced | wc -l)" -ge "$1" ]; }
await_records() { await has_synced $(($(synced | wc -l) + 2)); }
is_off() { [ "$(virsh domstate records)" = 'shut off' ]; }
assert_file_systems() { expect 0 "\"$1\"" virsh qemu-agent-command records --timeout 60 '{"execute": "guest-fsfreeze-status"}'; }
assert_no_denials() { ! dmesg | grep -E 'apparmor="DENIED".*(intarsia|records)' || fail "AppArmor has denied access"; }

# assert_running DISK: the guest writes, under KVM and AppArmor.
assert_running() {
  expect 0 "vda +$1" virsh domblklist records
  await_records
  expect 0 '"enabled":true' virsh qemu-monitor-command records '{"execute": "query-kvm"}'
  local process
  process=/proc/$(</run/libvirt/qemu/records.pid)
  expect 0 '-cpu host,' xargs -0 -a "$process/cmdline"
  expect 0 '^libvirt-.*\(enforce\)' cat "$process/attr/current"
}

# assert_records: actual.raw is clean, and has consecutive records, including those in 'expected'. Lists them in 'actual'.
assert_records() {
  # Only freezing or unmounting clears this flag.
  [[ $(dumpe2fs -h actual.raw 2>&1) != *needs_recovery* ]] || fail "the file system was in use"
  expect 0 'Pass 5' e2fsck -fn actual.raw
  debugfs -R 'cat /records' actual.raw 2>/dev/null | awk '{ $1 = $1; print }' >actual
  ! awk '$2 != NR' actual | grep -n '' || fail "these records are out of sequence"
  [ -s expected ] || fail "the guest has written nothing"
  ! grep -vxFf actual expected || fail "these records are missing"
  echo "ok: all $(wc -l <expected) synced records are there"
  rm actual.raw
}

# nightly VERSION HOW
nightly() {
  synced >expected
  local start=$EPOCHSECONDS
  timeout 900 systemctl start intarsia-backup.service
  journalctl --sync
  expect 0 "records@$1, with frozen file systems" journalctl -o cat -t intarsia-backup --since "@$start"
  [[ $output == *"$2"* ]] || fail "the disk was not read '$2': $output"
  assert_file_systems thawed
  intarsia -q checkout "records@$1" actual.raw
  assert_records
  mv actual backed-up
  await_records
}

# hold SUBCOMMAND: makes Intarsia's virsh create the file 'held' before that subcommand, and wait until it is removed.
hold() {
  install /dev/stdin /usr/local/bin/virsh <<END
#!/bin/sh
case "\$*" in *$1*)
  rm /usr/local/bin/virsh
  touch $work/held
  while [ -e $work/held ]; do sleep 5; done
esac
exec /usr/bin/virsh "\$@"
END
}
virsh() { timeout 400 /usr/bin/virsh -q "$@"; }

# assert_moved FILE: the VM runs from the file, which has the backup's records and all later ones. Deletes the VM.
assert_moved() {
  assert_running "$1"
  virsh shutdown records
  await is_off
  expect 0 "vda +$1" virsh domblklist records
  { cat backed-up && synced; } >expected
  qemu-img convert -f qcow2 "$1" actual.raw
  assert_records
  virsh undefine records
  rm console "$1"
}

back_up() {
  mke2fs -q -t ext4 -b 4096 -E lazy_itable_init=0 disk.raw 32M >/dev/null
  qemu-img convert -O qcow2 disk.raw disk.qcow2
  virsh define /dev/stdin <<END
<domain type='kvm'><name>records</name><memory unit='MiB'>192</memory><cpu mode='host-passthrough'/><features><acpi/></features>
  <os><type arch='x86_64' machine='pc'>hvm</type><kernel>/var/lib/libvirt/boot/linux</kernel><initrd>/var/lib/libvirt/boot/initrd</initrd>
    <cmdline>console=ttyS0 quiet mitigations=off nokaslr norandmaps nowatchdog init_on_alloc=0 cryptomgr.notests</cmdline></os>
  <devices>
    <disk type='file' device='disk'><driver name='qemu' type='qcow2'/><source file='$work/disk.qcow2'/><target dev='vda' bus='virtio'/></disk>
    <serial type='file'><source path='$work/console' append='on'/></serial>
    <channel type='unix'><target type='virtio' name='org.qemu.guest_agent.0'/></channel>
    <controller type='usb' model='none'/><memballoon model='none'/>
  </devices></domain>
END
  virsh autostart records
  virsh start records
  assert_running $work/disk.qcow2
  # Each further step would start a JVM.
  echo 'verify = false' >/etc/intarsia/nightly.toml
  sync
  nightly 1 'in full'
  nightly 2 'only changes'

  hold domfsthaw
  systemctl start --no-block intarsia-backup.service
  await test -e held
  assert_file_systems frozen
  expect 0 'Operation: +Backup' virsh domjobinfo records
  assert_no_denials
  sync console
  echo 'cutting the power'
  sleep 1
  # The kernel resets the machine without writing its caches.
  echo 0 >/dev/virtio-ports/status
  echo b >/proc/sysrq-trigger
}

recover() {
  rm -f held /usr/local/bin/virsh
  expect 1 'killed' intarsia backups
  assert_running $work/disk.qcow2
  assert_file_systems thawed
  nightly 3 'in full'
  virsh destroy records
  expect 0 good intarsia backups
  intarsia verify

  virsh undefine records
  rm disk.qcow2 console
  # --trust keeps the console's file.
  expect 0 'intarsia-vm-records' intarsia restore records --trust
  assert_running live/records-vda
  assert_no_denials

  # This boot ends with an orderly shutdown, during which the guest's console is still logged.
  install -D -m 644 /dev/stdin /run/systemd/system/virtlogd.service.d/late.conf <<<$'[Unit]\nBefore=libvirt-guests.service'
  install -D -m 644 /dev/stdin /run/systemd/system/command.service.d/reboot.conf <<<$'[Unit]\nSuccessAction=reboot'
  systemctl daemon-reload
}

move() {
  expect 0 unmounted cat console
  assert_running live/records-vda

  # The steps of docs/guides/restore.md, with writes between the copy and the switch.
  virsh blockcopy records vda $work/moved.qcow2 --format qcow2 --transient-job --wait
  await_records
  virsh blockjob records vda --pivot
  systemctl -q disable --now intarsia-vm-records.socket
  systemctl stop intarsia-vm-records.service
  rm /etc/systemd/system/intarsia-vm-records.*
  intarsia -q discard records-vda
  assert_moved $work/moved.qcow2

  # Otherwise, so small a disk would be moved before the guest has booted.
  hold blockcopy
  PATH=/usr/local/bin:$PATH expect 0 'runs from' intarsia restore records --trust --move-to $work &
  await test -e held
  assert_running live/records-vda
  rm held
  wait $!
  [ ! -e /run/intarsia-vm-records.sock ] || fail "the NBD server is left"
  assert_moved $work/records-vda.qcow2
  assert_no_denials
}

"$1"
