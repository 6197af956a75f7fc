#!/bin/bash
# Uses a store on NFS 4.2, which this host exports to itself with root squashing.
set -eu
# shellcheck source=interop/hosts/expect.sh
. ./expect.sh
if grep -qw fips=1 /proc/cmdline; then expect 0 1 cat /proc/sys/crypto/fips_enabled; fi

install -d -o nobody export
mkdir nfs
printf '[nfsd]\nhost=127.0.0.1\ngrace-time=10\n' >>/etc/nfs.conf
echo "$work/export 127.0.0.1(rw,fsid=0,no_subtree_check)" >/etc/exports
systemctl start nfs-server
mount -t nfs -o vers=4.2 127.0.0.1:/ nfs
export INTARSIA_STORE=$work/nfs/store

seq 1000000 >one.raw
seq 2000000 3000000 >two.raw
truncate -s 4M one.raw two.raw
intarsia -q init
expect 0 NFS intarsia checkin one.raw one &
expect 0 NFS intarsia checkin two.raw two
wait $!

intarsia -q clone one vm
intarsia -q nbd live/vm --shared --listen unix:nbd.sock &
server=$!
until [ -S nbd.sock ]; do
  kill -0 $server
  sleep 1
done
url='nbd+unix:///live/vm?socket=nbd.sock'
qemu-io -f raw -c 'sleep 3600000' "$url" &
client=$!
for disk in "$url" one.raw; do
  qemu-io -f raw -c 'write -q -P 7 5000 700000' -c 'write -q -z -u 512k 128k' -c flush "$disk"
done
expect 1 'is open in' intarsia discard vm

intarsia -q remove two --all --purge
before=$(du -s export/store/packs | cut -f1)
intarsia gc
[ "$(du -s export/store/packs | cut -f1)" -lt "$before" ] || fail "gc has freed nothing"

# The locks must end with their process, and flushed writes must have reached the NFS server.
kill -KILL $server $client
wait $server || true
umount nfs
mount -t nfs -o vers=4.2 127.0.0.1:/ nfs
intarsia -q commit vm written
intarsia -q checkout written written.raw
cmp one.raw written.raw
intarsia -q discard vm
[ -z "$(ls -A export/store/live)" ] || fail "discard has left files behind"
intarsia verify
umount nfs
