#!/bin/bash
# Tests 'intarsia mirror' with the real rclone. By default the remote is a directory. To test a service, set
# MIRROR_REMOTE to an empty path on it, and configure rclone through the environment.
set -euo pipefail
root=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
program=${INTARSIA_COMMAND:-$root/intarsia}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mirror=${MIRROR_REMOTE:-$work/remote}/mirror
export RCLONE_CONFIG=${RCLONE_CONFIG:-/dev/null} INTARSIA_STORE=$work/store INTARSIA_KEY_COMMAND="cat $work/key"

fail() { echo "rclone.sh: $*" >&2; exit 1; }
i() { "$program" -q "$@" >/dev/null; }
contents() { rclone -q lsf -R --files-only --format sph "$mirror" | sort; }
has() { # STORE VERSION FILE
  rm -f out.raw
  i --store "$1" checkout "$2" out.raw --no-sync
  cmp "$3" out.raw
}
exits() { # STATUS MESSAGE ARGUMENT...
  local status=0
  "$program" "${@:3}" >output 2>&1 || status=$?
  [ $status = "$1" ] && grep -q -- "$2" output || fail "${*:3}: status $status: $(cat output)"
}
refused() { # MESSAGE STORE
  local before
  before=$(contents)
  exits 1 "$1" --store "$2" mirror "$mirror"
  [ "$(contents)" = "$before" ] || fail "a refused run changed the mirror"
}
restore() { rm -rf restored; i --store restored mirror --restore "$mirror"; }

# An rclone that runs the hooks $BEFORE and $AFTER.
mkdir bin
printf '#!/bin/bash\nexec %q %q "$@"\n' "$root/interop/rclone-hook.py" "$(command -v rclone)" >bin/rclone
chmod +x bin/rclone
PATH=$work/bin:$PATH

head -c 32 /dev/urandom >key
for n in 1 2 3 4; do head -c 3M /dev/urandom >$n.raw; done
cat 1.raw 2.raw >both.raw
"$program" init --encrypt >/dev/null
i checkin both.raw disk
i checkin 2.raw disk

echo "== a plain copy is adopted, and other destinations are refused"
echo text | rclone -q rcat "$mirror/notes.txt"
refused "is not a mirror" store
rclone -q copy store "$mirror" --exclude '/{sessions,tmp,live}/**' --exclude '/catalog*'
[ "$("$program" --json mirror "$mirror" | jq .copiedFiles)" = 0 ] || fail "the plain copy was uploaded again"
"$program" --store other init --encrypt >/dev/null
refused "mirror of another store" other
refused "no store" unmounted
exits 1 "is the store itself" mirror ":local:$work/store"
exits 1 "already contains a store" mirror --restore "$mirror"
cp -a store old

echo "== the mirror is restorable before each change that an update makes"
i remove disk@1 --purge
i gc
i key rotate --reencrypt
i checkin 3.raw disk
mkdir states
export mirror work
BEFORE='case $* in move* | delete* | "copy $work/store/"*" mirror:packs/"*)
  [ -e "$work/states/$STEP" ] || rclone -q copy "$mirror" "$work/states/$STEP" ;; esac' i mirror "$mirror"
[ "$(ls states | wc -l)" -ge 6 ] || fail "the update was not observed"
for state in states/*; do
  mkdir -p "$state"/{sessions,locks,tmp}
  has "$state" disk@2 2.raw
done
[ "$(rclone -q lsf -R --files-only "$mirror/packs" | sort)" = "$(rclone -q lsf -R --files-only store/packs | sort)" ] ||
  fail "the mirror has other packs than the store"
rclone -q check store/records "$mirror/records"

echo "== an interrupted restore is no store, and can be resumed"
AFTER='[[ $3 != */restored/packs/* ]]' \
  exits 1 "rclone failed" --store restored mirror --restore "$mirror"
exits 1 "is unfinished" --store restored list
i --store restored mirror --restore "$mirror"
has restored disk@3 3.raw

echo "== an old copy of the store cannot roll the mirror back"
refused "keys that this store lacks" old
i describe disk "newer"
i mirror "$mirror"
refused "is ahead of this store by 1 change" restored
i --store restored describe disk "diverged"
refused "diverged" restored

echo "== gc, a check-in and re-encryption during the upload"
i checkin 4.raw disk
export intarsia=$program
BEFORE='case $2 in "$work"/store/packs/*) ! mkdir "$work/once" 2>/dev/null || {
  "$intarsia" -q remove disk@3 --purge; "$intarsia" -q checkin 1.raw disk; "$intarsia" -q gc; "$intarsia" -q key rotate --reencrypt
  } >/dev/null ;; esac' i mirror "$mirror"
[ -d once ] || fail "nothing ran during the upload"
restore
has restored disk@4 4.raw
has restored disk@5 1.raw

echo "== damage and loss in the store do not reach the mirror"
mapfile -t packs < <(find store/packs -type f -size +2M)
rm "${packs[0]}"
truncate -s 1M "${packs[1]}"
head -c 1M /dev/urandom >5.raw
i checkin 5.raw new
exits 3 "nothing was deleted" mirror "$mirror"
exits 3 "" repair
exits 3 "nothing was deleted" mirror "$mirror"
restore
has restored disk@2 2.raw
has restored disk@4 4.raw
has restored disk@5 1.raw
has restored new 5.raw
i repair --from restored
i mirror "$mirror"
restore

echo "== a bare word, a vanished mirror and an incomplete mirror are reported"
export INTARSIA_STORE=$work/small
unset INTARSIA_KEY_COMMAND
i init
i checkin 5.raw first
exits 2 "'offsite:' for an rclone remote" mirror offsite
exits 0 "/usb is on the store's own file system" mirror ./usb
mv usb disk1
exits 1 "mirror --new" mirror "$work/usb/"
ln -s . link
exits 1 "mirror --new" mirror link/usb
exits 2 "inside the store" mirror link/small/copy
[ ! -e usb ] || fail "a vanished mirror was written again"
BEFORE='[[ $2 != $work/small/packs/* ]]' exits 1 "rclone failed" mirror --new ./usb
exits 3 "mirror is incomplete" --store unfinished mirror --restore ./usb
rm -r usb
mv disk1 usb
i checkin 4.raw second
i mirror ./usb
ls usb/records/* | tail -2 | xargs rm # the last record and its copy
exits 3 "mirror is incomplete" --store partial mirror --restore ./usb
exits 3 "has discarded nothing" --store partial repair
exits 3 "has now been discarded" --store partial repair --accept-lost-records
has partial first 5.raw

echo "== a full destination keeps its versions, and drops the remains of an upload that is no longer needed"
i mirror ./full
i remove first --all --purge
i checkin 3.raw large
i gc
AFTER='[[ $2 != $work/small/packs/* ]]' \
  exits 1 "if the destination is full" mirror ./full
i --store kept mirror --restore ./full
has kept first 5.raw
i remove large --all --purge
i gc
export remains=$(find full/tmp/mirror/packs -type f -size +2M)
[ -f "$remains" ] || fail "the failed upload left no pack"
BEFORE='[[ $3 != mirror:* || ! -e $remains ]]' i mirror ./full
echo "rclone.sh: passed"
