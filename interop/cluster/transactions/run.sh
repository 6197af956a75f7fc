#!/bin/bash
# run.sh: destroys the host of an emulated guest that commits SQLite transactions, and resumes the guest on a new host. No confirmed
# transaction may be lost. The store is encrypted. Needs root, the packages of ./check, and `minio` on the PATH.
here=$(cd -- "$(dirname -- "$0")" && pwd -P)
# shellcheck source=../services.sh
. "$here/../services.sh"
program=${INTARSIA_COMMAND:-$here/../../../intarsia}
kernel=$(printf '%s\n' /boot/vmlinuz-*-amd64 | sort -V | tail -n 1)
database_hosts+=,$standby_address
key=$work/key
trap '[ $? = 0 ] || tail "$work"/*.console "$work"/*.log >&2' EXIT

intarsia() { "$program" --store "$work/$host/cluster.toml" --key-file "$key" -q "$@"; }

create_guest() {
  local root=$work/guest number=10 file
  mkdir -p "$root"/{bin,dev,modules,a,b}
  cp /bin/busybox /usr/bin/sqlite3 "$root/bin/"
  ldd /usr/bin/sqlite3 | grep -o '/[^ ]*' | xargs cp --parents --target-directory "$root"
  for file in $(modprobe --set-version "${kernel#*-}" --show-depends --all virtio_pci virtio_blk | awk '$1 == "insmod" && !seen[$2]++ { print $2 }'); do
    xzcat --force "$file" >"$root/modules/$number.ko"
    number=$((number + 1))
  done
  install "$here/guest-init.sh" "$root/init"
  (cd "$root" && find . | bin/busybox cpio -o -H newc) >"$work/initrd"
  mke2fs -q -t ext4 "$work/disk.raw" 1G >/dev/null
}

# create_host NAME: makes it the current host.
create_host() {
  host=$1
  mkdir "$work/$host"
  cluster_file | sed "s|^directory =.*|directory = '$work/$host/local'|" | install -m 600 /dev/stdin "$work/$host/cluster.toml"
}

confirmed() { awk '/^confirmed [0-9]+\r$/ { last = $2 + 0 } END { print last + 0 }' "$work/$host.console"; }
has_confirmed() { [ "$(confirmed)" -ge "$1" ]; }
keeps_working() { eventually has_confirmed $(($(confirmed) + 50)); }

# boot NODE-OPTION...: starts a node and the guest, which must find the transactions up to $safe.
safe=0
boot() {
  local socket=$work/$host/nbd first second integrity
  "$program" --store "$work/$host/cluster.toml" --key-file "$key" node --listen 127.0.0.1:0 --nbd "unix:$socket" "$@" \
    >"$work/$host.log" 2>&1 &
  node=$!
  eventually test -S "$socket"
  qemu-system-x86_64 -nodefaults -display none -m 192 -kernel "$kernel" -initrd "$work/initrd" -serial "file:$work/$host.console" \
    -append 'console=ttyS0 quiet cryptomgr.notests no_timer_check' \
    -drive "if=virtio,format=raw,file=nbd+unix:///live/a?socket=$socket" -drive "if=virtio,format=raw,file=nbd+unix:///live/b?socket=$socket" &
  guest=$!
  eventually grep -sE '^recovered .*[[:cntrl:]]|Kernel panic' "$work/$host.console"
  read -r _ first second integrity < <(grep '^recovered' "$work/$host.console" | tr -d '\r')
  step "$host has $first and $second transactions, of which $safe were confirmed"
  [ "$integrity" = ok ] || fail "a database is damaged: $integrity"
  [ "$second" -ge "$safe" ] || fail 'confirmed transactions were lost'
  [[ $((first - second)) = [01] ]] || fail 'the disks are not those of one instant'
  keeps_working
  keeps_working
}

# replace_host NAME
replace_host() {
  kill -KILL "$node" "$guest"
  wait "$node" "$guest" 2>/dev/null || true
  safe=$(confirmed)
  rm -r "${work:?}/$host"
  create_host "$1"
  eventually intarsia takeover a 2>>"$work/takeover.log"
}

create_services
create_standby
create_guest
head -c 32 /dev/urandom | base64 | install -m 600 /dev/stdin "$key"
create_host kvm1
intarsia init --encrypt >/dev/null
intarsia checkin "$work/disk.raw" empty
for disk in a b; do intarsia clone empty $disk; done

step 'destroy a host before its first automatic commit'
boot
replace_host kvm2

step 'destroy a host that keeps committing, after a failover of the database'
boot --commit-every 5s
kill_primary
promote_standby
keeps_working
intarsia gc
keeps_working
replace_host kvm3

boot
intarsia verify
step passed
