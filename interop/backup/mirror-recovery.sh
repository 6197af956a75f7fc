#!/bin/bash
# mirror-recovery.sh: loses a host that mirrors its backups, and runs the sh and console blocks of docs/guides/disaster-recovery.md on a new one.
# On a third host, the disk cannot be moved, and the VM runs from the mirror through two weeks of nightly jobs.
# The guests are boot sectors, and the provider is rclone's WebDAV server. apt and systemctl are simulated.
# Needs root, libvirt, QEMU, and the packages binutils, faketime, iproute2 and rclone.
set -Eeuo pipefail
trap 'echo "mirror-recovery.sh: failed: $BASH_COMMAND" >&2' ERR
here=$(cd -- "$(dirname -- "$0")" && pwd -P)
self=$here/mirror-recovery.sh images=/var/lib/libvirt/images
export INTARSIA_COMMAND=${INTARSIA_COMMAND:-$here/../../intarsia}

intarsia() { "$INTARSIA_COMMAND" "$@"; }
apt() { :; }
systemctl() { [ "$*" != "start intarsia-backup" ] || env -u INTARSIA_STORE -u INTARSIA_KEY_COMMAND -u XDG_STATE_HOME "$INTARSIA_COMMAND" nightly; }
contents() { find provider -type f -exec sha256sum {} + | sort; }
has_disk() { qemu-img compare -q -U -f qcow2 -F raw "$(virsh -q domblklist "$1" | awk '{ print $2 }')" "$1.raw"; }

# follow HEADING: runs the commands of the guide's section whose heading starts with these words.
follow() {
  local commands
  commands=$(awk -v heading="## $1" '/^## / { inside = index($0, heading) == 1 } /^```/ { block = substr($0, 4); next }
    inside && (block == "sh" || (block == "console" && sub(/^[$] /, "")))' \
    "$here/../../docs/guides/disaster-recovery.md")
  echo "== ${commands:?the guide has no commands under $1}"
  eval "$commands"
}

lost_host() {
  install -D rclone.conf ~/.config/rclone/rclone.conf
  install -D -m 600 -t /etc/intarsia backup.key nightly.toml
  for vm in web template; do
    { cat boot.bin && seq -f "$vm %g" 100000; } >$vm.raw
    truncate -s 8M $vm.raw
    cp $vm.raw $images/
    virsh -q define /dev/stdin <<END
<domain type='qemu'><name>$vm</name><memory unit='MiB'>32</memory><os><type arch='x86_64' machine='pc'>hvm</type></os>
<devices><disk type='file'><driver name='qemu' type='raw'/><source file='$images/$vm.raw'/><target dev='vda' bus='virtio'/></disk></devices></domain>
END
  done
  intarsia --store /var/lib/intarsia --key-file backup.key init --encrypt >/dev/null
  systemctl start intarsia-backup
}

new_host() {
  before=$(contents)
  follow Before
  # What a rehearsal has cached must not let the next one pass.
  for file in backup.key rclone.conf; do
    sed -i.right s/anna/wrong/ $file
    if follow Before; then echo "the rehearsal passed with a wrong $file" >&2 && exit 1; fi
    mv $file.right $file
  done
  rm -r ~/.local/state

  follow 1.
  follow 2.
  [ "$(virsh -q domstate web)" = running ]
  has_disk web
  intarsia --store s3:bucket/images backups
  follow 3.
  follow 4.
  [ "$(virsh -q domstate template)" = "shut off" ]
  has_disk template
  [ "$(contents)" = "$before" ]

  follow 5.
  env -u INTARSIA_STORE -u INTARSIA_KEY_COMMAND "$INTARSIA_COMMAND" backups >/dev/null
  intarsia --store s3:bucket/images verify web@2
  intarsia backups --runs | grep 'kvm1.*succeeded'
}

# night N: runs the job N days from now. As a service, it lacks the shell's variables.
night() {
  env -u INTARSIA_STORE -u INTARSIA_KEY_COMMAND -u XDG_STATE_HOME FAKETIME_FORCE_MONOTONIC_FIX=0 \
    faketime -m --exclude-monotonic -f "+$1d" "$INTARSIA_COMMAND" nightly
}

host_without_space() {
  export XDG_STATE_HOME=$HOME/elsewhere
  follow 1.
  mount -t tmpfs -o size=512k full $images
  if follow 2. 2>restore.log; then echo "the disk was moved to a full file system" >&2 && exit 1; fi
  cat restore.log
  server=$(grep -oP 'kill \K\d+' restore.log)
  umount --lazy $images
  follow 3.
  follow 4.
  follow 5.
  intarsia config undelete.days 0 >/dev/null
  for day in {1..14}; do
    write="write -q -P $day $((day * 64))k 4k"
    virsh -q qemu-monitor-command web --hmp "qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend \"$write\""
    qemu-io -f raw -c "$write" web.raw
    night "$day"
  done
  # The backup after the base has expired.
  { intarsia undelete web@3 2>&1 || true; } | grep 'freed by gc'

  echo "== A reboot"
  mapfile -d '' words <"/proc/$server/cmdline"
  virsh -q destroy web
  kill "$server"
  timeout 60 tail --pid "$server" -f /dev/null
  rm -rf "$XDG_STATE_HOME"/intarsia/mirrors/*/{cache,read-cache}
  "${words[@]}" &
  socket=/run/intarsia-vm-web.sock
  timeout 120 sh -c "until qemu-nbd --list --socket $socket; do sleep 1; done" &>/dev/null
  virsh -q start web
  qemu-img compare -f raw -F raw "nbd+unix:///live/web-vda?socket=$socket" web.raw
}

all_hosts() {
  work=$(mktemp -d)
  trap 'kill $(jobs -p); rm -rf "$work"' EXIT
  cd "$work"
  unset "${!RCLONE_@}" INTARSIA_KEY_COMMAND
  ip link set lo up
  mkdir provider
  rclone -q --config /dev/null serve webdav --addr 127.0.0.1:8080 --user anna.test --pass secret provider &
  printf '%s\n' '[s3]' type=webdav url=http://127.0.0.1:8080 user=anna.test "pass=$(rclone obscure secret)" >rclone.conf
  echo "the passphrase of anna" >backup.key
  printf '%s\n' 'key-file = "/etc/intarsia/backup.key"' 'keep-daily = 7' 'gc = true' 'mirror = "s3:bucket/images"' >nightly.toml
  ip link add br0 up type bridge
  echo "<network><name>lan</name><forward mode='bridge'/><bridge name='br0'/></network>" >lan.xml
  as --32 -o boot.o <<'END'
.code16
  xor %ax, %ax; mov %ax, %ds; mov $0x7c00 + prompt, %si; mov $0x3f8, %dx; cld
1: lodsb; test %al, %al; jz 2f; out %al, %dx; jmp 1b  # print to the serial port
2: cli; hlt; jmp 2b
prompt: .asciz "\r\nweb login: "
.org 510
.word 0xaa55
END
  objcopy -O binary -j .text boot.o boot.bin
  "$here/new-host.sh" kvm1 "$self" lost_host
  "$here/new-host.sh" kvm2 "$self" new_host
  "$here/new-host.sh" kvm3 "$self" host_without_space
  echo "mirror-recovery.sh: passed"
}

if [ $# = 0 ]; then
  intarsia --version # builds it while there is a network
  exec unshare --net "$self" all_hosts
fi
"$1"
