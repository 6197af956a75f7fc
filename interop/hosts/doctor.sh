#!/bin/bash
# Breaks the system in several ways, and checks that `doctor` names each cause and leaves nothing behind.
# shellcheck source=interop/hosts/expect.sh
. ./expect.sh
doctor() { intarsia doctor --timeout 600 "$@"; }

assert_clean() {
  local left
  for _ in $(seq 300); do
    left=$(virsh -q list --all && find /var/lib/libvirt /var/log/libvirt /etc/libvirt -name '*doctor*')
    [ -n "$left" ] || return 0
    sleep 1
  done
  fail "left behind: $left"
}

for signal in INT KILL; do
  set -m # a background job otherwise ignores SIGINT
  doctor --test >/dev/null 2>&1 &
  set +m
  until [ -n "$(virsh -q list)" ]; do
    kill -0 $! || fail "the test ended before its VM was seen"
    sleep 0.2
  done
  kill -$signal -- -$!
  wait $! || true
  assert_clean
  echo "ok: nothing is left after SIG$signal"
done

mkdir full
mount -t tmpfs -o size=1M full full
expect 1 'failed +scratch .* is full' doctor --test --scratch full
TMPDIR=$work/full expect 1 'failed +temp .* is full' doctor

mkdir inodes
mount -t tmpfs -o size=3G,nr_inodes=100 inodes inodes
expect 0 created intarsia init --store inodes/store
touch $(seq -f inodes/%g 100) 2>/dev/null || true
expect 1 'failed +store .* no free inodes' doctor --store inodes/store
expect 1 'failed +scratch .* no free inodes' doctor --scratch inodes
umount inodes

mount --bind -o ro store store
expect 1 'failed +store .* read-only' doctor
umount store

mv /usr/bin/qemu-img qemu-img
expect 1 'install the package qemu-utils' doctor --test
echo 'ID=rocky' >/usr/lib/os-release
expect 1 'install the package qemu-img' doctor
mv qemu-img /usr/bin

daemon=$(</run/libvirtd.pid)
kill -STOP "$daemon"
expect 1 'failed +libvirt +no answer' intarsia doctor --timeout 5
kill -KILL "$daemon"
while kill -0 "$daemon" 2>/dev/null; do sleep 1; done
expect 1 'failed +libvirt .* not running' doctor --test
