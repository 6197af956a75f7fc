#!/bin/bash
# Checks that the commands that start VMs use KVM, for root and for a member of the group kvm, and that they warn any other user.
#
# /srv/guest.raw is the guest of kvm-commands-guest.sh.
set -eu
# shellcheck source=interop/hosts/assert.sh
. ./assert.sh
clocks=/sys/devices/system/clocksource/clocksource0/available_clocksource
options=(--memory 128MiB --cpus 1)

export INTARSIA_STORE=/srv/tiny-store
env intarsia -q init
env intarsia -q checkin /srv/guest.raw tiny
env intarsia -q clone tiny dev
# This boot sector prints the text that follows it on the serial port.
{ basenc -d --base16 <<<FA31C08ED8FCBE177CBAF803AC84C07403EEEBF8F4EBFD && printf '\r\nlogin: '; } >/srv/sector.raw
printf '\x55\xaa' | dd status=none of=/srv/sector.raw bs=1 seek=510
truncate -s 1M /srv/sector.raw
env intarsia -q checkin /srv/sector.raw sector

for file in linux initrd; do debugfs -R "dump $file /srv/$file" "/srv/guest.raw?offset=$((1 << 20))" 2>/dev/null; done

# These wrappers record what each QEMU replies to query-kvm. While the file 'linux' exists, QEMU loads the kernel, which takes GRUB minutes.
install -D /dev/stdin /usr/local/wrappers/qemu-system-x86_64 <<'END'
#!/bin/bash
case $* in *'-qmp stdio'*) set -- "$@" -trace monitor_qmp_respond -D "$HOME/replies/$$" ;; esac
[ ! -e "$HOME/linux" ] || set -- "${@/bootindex=0/bootindex=1}" -kernel /srv/linux -initrd /srv/initrd \
  -append 'console=ttyS0 quiet mitigations=off nokaslr nowatchdog init_on_alloc=0 cryptomgr.notests'
exec /usr/bin/qemu-system-x86_64 "$@"
END
install /dev/stdin /usr/local/wrappers/virsh <<'END'
#!/bin/sh
# virsh starts a user's daemon, which must find the real QEMU.
PATH=${PATH#*:}
case $* in *'create --paused'*) ;; *) exec /usr/bin/virsh "$@" ;; esac
/usr/bin/virsh "$@" || exit
/usr/bin/virsh qemu-monitor-command "$(/usr/bin/virsh list --name | grep doctor)" query-kvm >"$HOME/replies/libvirt"
END

# become USER LIBVIRT-URI: the following commands run as this user, on a copy of the store.
become() {
  user=$1 uri=$2 home=/home/$1
  echo "as $user:"
  install -d -o "$user" "$home" "$home/replies"
  cd "$home"
  cp -a /srv/tiny-store store
  chown -R "$user:" store
}

intarsia() {
  setpriv --reuid "$user" --regid "$user" --init-groups env -i LC_ALL=C.UTF-8 "PATH=/usr/local/wrappers:$PATH" "HOME=$home" \
    "INTARSIA_STORE=$home/store" "LIBVIRT_DEFAULT_URI=$uri" intarsia "$@"
}

# assert_kvm true|false: checks the VMs since the last call. There must be at least one.
assert_kvm() {
  local file
  for file in replies/*; do
    grep -qE "\"enabled\": ?$1, ?\"present\"" "$file" || fail "query-kvm did not return $1: $(head "$file")"
    rm "$file"
  done
}

# The VM of start has the options of the preceding run.
check_commands() {
  expect 0 passed intarsia test-boot sector "${options[@]}"
  assert_kvm true

  touch linux
  expect 7 kvm-clock intarsia run live/dev "${options[@]}" -- "cat $clocks; exit 7"
  assert_kvm true

  intarsia -q start dev --timeout 10m </dev/null
  assert_kvm true
  expect 0 kvm-clock intarsia exec dev -- cat $clocks
  intarsia -q stop dev
  rm linux

  expect 0 'ok +test' intarsia doctor --test --connect "$uri" --timeout 10m
  grep -qE 'ok +kvm' <<<"$output" || fail "$output"
  [ -e replies/libvirt ] || fail "the VM of doctor --test was not queried"
  assert_kvm true
}

become root qemu:///system
check_commands

useradd --groups kvm member
become member qemu:///session
check_commands

# Emulation inside emulation is too slow to wait for the boot.
useradd outsider
become outsider qemu:///session
warning='cannot open /dev/kvm.*slow emulation'
expect 1 "$warning.*group kvm" intarsia run tiny --rm --timeout 1 -- true
expect 0 "warning +kvm .*$warning" intarsia doctor --timeout 10m
assert_kvm false
