#!/bin/bash
# Boots Debian with `run` and `test-boot`, as a user without privileges. Takes about ten minutes without KVM.
#
#   interop/boot/debian.sh [DIR]
#
# DIR has the disks of disks.sh; without it they are built, which needs root. INTARSIA_COMMAND selects the program.
set -eu
here=$(dirname "$(readlink -f "$0")")
command=${INTARSIA_COMMAND:-$here/../../intarsia}
work=$(mktemp -d /var/tmp/intarsia-boot-XXXXXX)
trap 'rm -rf "$work"' EXIT
disks=$(readlink -f "${1:-$work}")
[ $# -gt 0 ] || "$here/disks.sh" "$disks"
cd "$work"
export PATH=$PATH:/usr/sbin:/sbin INTARSIA_STORE=$work/store XDG_STATE_HOME=$work/state
# Root without capabilities can still reach a working tree in its home directory, but cannot mount anything.
[ "$(id -u)" != 0 ] || command="setpriv --bounding-set -all --inh-caps -all $command"

fail() {
  echo "debian.sh: $*" >&2
  exit 1
}

# expect STATUS TEXT COMMAND...
expect() {
  local wanted=$1 text=$2 status=0 output
  shift 2
  output=$("$@" 2>&1) || status=$?
  [ $status = "$wanted" ] && grep -q -- "$text" <<<"$output" || fail "$* exited with $status: $output"
  echo "ok: $*"
  last=$output
}

# variant NAME SOURCE OFFSET_MIB: checks in a copy that the debugfs commands on standard input have changed
variant() {
  cp --sparse=always "$disks/$2.raw" variant.raw
  debugfs -w -f - "variant.raw?offset=$(($3 << 20))" >/dev/null 2>&1
  $command -q checkin variant.raw "$1"
}

$command -q init
for name in plain-bios plain-uefi cloud-bios; do $command -q checkin "$disks/$name.raw" $name; done
# This one appears to lack systemd credentials, so the login depends on cloud-init.
variant cloud-uefi cloud-uefi 65 <<<'rm /usr/lib/tmpfiles.d/provision.conf'
printf '%s\n' 'PermitRootLogin no' 'AllowGroups adm' 'AllowUsers deploy' 'DenyUsers root' 'DenyGroups root' \
  'AuthenticationMethods publickey,password' 'ForceCommand /bin/false' >hardening
variant hardened plain-bios 1 <<<$'cd /etc/ssh/sshd_config.d\nwrite hardening hardening.conf'
printf 'UUID=00000000-0000-0000-0000-00000000dead /srv ext4 x-systemd.device-timeout=5 0 2\n' >fstab
variant bad-fstab cloud-bios 1 <<<$'cd /etc\nrm fstab\nwrite fstab fstab'
dd status=none conv=notrunc if=/dev/zero of=variant.raw bs=440 count=1
$command -q checkin variant.raw no-loader

expect 7 "" $command run plain-bios --no-network --rm -- 'exit 7' </dev/null &
expect 0 "uid=0" $command run hardened --no-network --rm -- id </dev/null
wait $! || fail "two runs did not work side by side"
expect 0 /dev/pts/ script -qec "$command run plain-uefi --no-network --rm" /dev/null <<<'tty; exit'
expect 255 "the session ended" $command run cloud-bios --no-network --rm -- 'reboot -f' </dev/null

printf '#cloud-config\nruncmd: ["echo configured >/root/proof"]\n' >user-data
expect 0 configured $command run cloud-uefi --no-network --user-data user-data -- \
  'cat /root/proof; cut -d" " -f2 /run/intarsia/root.keys | sed "/^$/d; s/^/key /"' </dev/null
key=$(sed -n 's/^key //p' <<<"$last")
$command -q commit "$(sed -n "s/.*'intarsia commit \([^' ]*\).*/\1/p" <<<"$last")" saved
$command -q checkout saved saved.raw
expect 0 configured $command cat saved:/root/proof
[ -n "$key" ] && ! grep -qaF -- "$key" saved.raw || fail "the committed disk contains the key"
expect 1 "" $command ls saved:/etc/ssh/sshd_config.d/00-intarsia-run.conf
[ "$($command cat saved:/etc/machine-id | wc -c)" = 0 ] || fail "the committed disk has a machine ID"
expect 0 Name= $command cat saved:/etc/systemd/network/10-cloud-init-enp1s0.network
! grep -q MACAddress <<<"$last" || fail "the committed disk is tied to a MAC address"

expect 0 passed $command test-boot saved
expect 1 "fstab\|emergency" $command test-boot bad-fstab
expect 1 "no bootable device" $command test-boot no-loader
[ "$($command live --json | grep -o '"live"' | wc -l)" = 1 ] || fail "a clone was left behind"
