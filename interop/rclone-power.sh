#!/bin/bash
# Cuts the power of a mirror's disk before and after each step of an update. Needs root.
# The disk is a loop device, and a copy of its backing file is what a power failure leaves.
# Arguments: the kinds of destination, out of 'path' and 'crypt'. The default is both.
set -euo pipefail
root=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
program=${INTARSIA_COMMAND:-$root/intarsia}
[ -n "${OWN_MOUNTS:-}" ] || OWN_MOUNTS=1 exec unshare -m --propagation private "$0" "$@"
work=$(mktemp -d)
trap 'cd /; umount -lq "$work/usb" || true; rm -rf --one-file-system "$work"' EXIT
cd "$work"
export work RCLONE_CONFIG=$work/rclone.conf INTARSIA_STORE=$work/store INTARSIA_KEY_COMMAND="cat $work/key"

fail() { echo "rclone-power.sh: $*" >&2; exit 1; }
i() { "$program" -q "$@" >/dev/null; }
has() { # VERSION FILE
  rm -f out.raw
  i --store restored checkout "$1" out.raw --no-sync && cmp "$2" out.raw || fail "$cut: $1 is lost"
}
# Status 3 would mean that the cut has damaged something.
restore() { rm -rf restored; i --store restored mirror --restore "$mirror" || fail "$cut: the restore failed"; }

# Syncing another file commits the journal, with its renames and deletions, but not the data of the mirror's files.
cut_power() { # NAME VERB PATH...
  [[ ${*: -1} != mirror:* ]] || { date +%N >"$work/usb/other"; sync "$work/usb/other"; cp "$work/usb.img" "$work/cuts/$1"; }
}
mkdir bin usb
printf '#!/bin/bash\nexec %q %q "$@"\n' "$root/interop/rclone-hook.py" "$(command -v rclone)" >bin/rclone
chmod +x bin/rclone
printf '%s\n' '[usb]' type=alias "remote=$work/usb" '[crypt]' type=crypt remote=usb:sealed \
  "password=$(RCLONE_CONFIG=/dev/null rclone obscure secret)" >rclone.conf
PATH=$work/bin:$PATH

head -c 32 /dev/urandom >key
for n in 1 2 3; do head -c 300K /dev/urandom >$n.raw; done
cat 1.raw 1.raw 2.raw >both.raw
"$program" init --encrypt >/dev/null
i checkin both.raw disk
i checkin 2.raw disk
mv store before
cp -a before store
i remove disk@1 --purge
i gc
i key rotate --reencrypt
i checkin 3.raw disk
mv store after

for kind in ${@:-path crypt}; do
  echo "== $kind: each cut leaves the earlier backup, and the next update completes the mirror"
  mirror=$([ "$kind" = path ] && echo "$work/usb/images" || echo crypt:images)
  rm -rf store cuts usb.img
  mkdir cuts
  truncate -s 16M usb.img
  mkfs.ext4 -q usb.img
  mount -o loop,noauto_da_alloc usb.img usb
  i --store before mirror "$mirror"
  cp -a after store
  BEFORE=$(declare -f cut_power)'; [ -e "$work/cuts/$STEP-1" ] || cut_power "$STEP-1" "$@"' \
    AFTER=$(declare -f cut_power)'; cut_power "$STEP-2" "$@"' i mirror "$mirror"
  cp usb.img cuts/reported
  umount usb
  seen=
  for cut in cuts/*; do
    mount -o loop "$cut" usb
    state=$(find usb -type f ! -name other -exec md5sum {} + | sort | md5sum)
    if [[ $seen != *$state* || $cut = cuts/reported ]]; then
      seen+=$state
      restore
      has disk@2 2.raw
      [ "$cut" != cuts/reported ] || has disk@3 3.raw
      i mirror --verify 100 "$mirror" || fail "$cut: the next update failed, or left damage"
      [ -z "$(rclone -q lsf -R --files-only "$mirror" --include 'tmp/**')" ] || fail "$cut: files are left over"
    fi
    umount usb
  done
  states=$(grep -o -- - <<<"$seen" | wc -l)
  [ "$states" -ge 12 ] || fail "the update was seen in only $states states"
  echo "$states states"
done

echo "== a disk that is not mounted gets no mirror"
mount -o loop usb.img usb
BEFORE='[ $1 != move ] || umount -q "$work/usb" || true' "$program" mirror "$work/usb/second" 2>output &&
  fail "an update continued without its disk"
[ -z "$(find usb -type f)" ] || fail "an update wrote to the mount point"
echo "/dev/missing $work/usb ext4 noauto 0 0" >fstab
mount --bind fstab /etc/fstab
for mirror in "$work/usb/third" crypt:third; do
  ! "$program" mirror --new "$mirror" 2>output && grep -q "is not mounted" output || fail "$mirror: $(cat output)"
done
echo "rclone-power.sh: passed"
