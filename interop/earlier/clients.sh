#!/bin/bash
# clients.sh [COMMIT]: tests the program of this tree with the stores, server and client of an earlier release.
#
# It opens stores that the earlier program wrote, with live images, mirrors and, as root, a live directory, and refuses a server before the last.
# The clients and servers of this tree and the last release give the same answers in any pair. Prints "right:" and "FAULT:" lines; the status is 1 after a fault.
#
# COMMIT is a released one (default: the last). EARLIER names its program if that is built already. INTARSIA_COMMAND selects the current one.
set -u
here=$(cd -- "$(dirname -- "$0")" && pwd -P)
home=${here%/interop/earlier}
last=3fc57543
commit=${1:-$last}
new=${INTARSIA_COMMAND:-$home/intarsia}
old=${EARLIER:-}
work=$(mktemp -d "${TMPDIR:-/tmp}/earlier.XXXXXX")
export LC_ALL=C.UTF-8
unset INTARSIA_STORE INTARSIA_TOKEN INTARSIA_KEY_COMMAND
scratch=$work servers=() faults=0

# stop: ends the server that was started last
stop() {
  kill "${servers[-1]}"
  wait "${servers[-1]}"
  unset 'servers[-1]'
}
end_servers() {
  while [ ${#servers[@]} -gt 0 ]; do stop; done
}
finish() {
  end_servers
  ! mountpoint -q "$work/live" || umount -l "$work/live"
  rm -rf "$work"
}
trap finish EXIT
trap 'exit 1' INT TERM

# check WHAT COMMAND...
check() {
  local what=$1
  shift
  if "$@" >"$scratch/checked" 2>&1; then echo "right: $what"; else
    echo "FAULT: $what: $(tail -n 40 "$scratch/checked")"
    faults=1
  fi
}
# must COMMAND...: does what all the rest needs
must() {
  "$@" >"$scratch/must" 2>&1 || {
    echo "FAULT: $*: $(tail -n 5 "$scratch/must")"
    exit 1
  }
}
# serve COMMAND...: starts a server, and sets $address to where it listens
serve() {
  local output=$scratch/server.${#servers[@]}
  : >"$output" # an earlier server may have listened elsewhere
  "$@" >>"$output" 2>&1 &
  servers+=($!)
  until address=$(sed -n 's/^listening on \([^ ;]*\).*/\1/p' "$output") && [ -n "$address" ]; do
    must kill -0 "${servers[-1]}"
    sleep 0.1
  done
}
# write_live PROGRAM STORE: writes to the live image 'vm' as a virtual machine does
write_live() {
  serve "$1" --store "$2" nbd live/vm --listen "unix:$scratch/nbd.sock"
  must qemu-io -f raw -c 'write -P 7 1M 64k' -c flush "nbd+unix:///live/vm?socket=$scratch/nbd.sock"
  stop
}

if [ -z "$old" ]; then
  mkdir "$work/source"
  git -C "$home" archive "$commit" | tar x -C "$work/source"
  old=$work/source/intarsia
  must "$old" --version
fi
must "$new" --version
export HOME=$work/home

mkdir -p "$HOME" "$work/tree/etc"
cp -r "$home/docs" "$work/tree/"
echo first >"$work/tree/etc/hostname"
must mke2fs -q -t ext4 -d "$work/tree" "$work/first.raw" 24M
echo second >"$work/tree/etc/hostname"
rm "$work/tree/docs/guides/gc.md"
must mke2fs -q -t ext4 -d "$work/tree" "$work/second.raw" 24M
must qemu-img convert -O qcow2 "$work/second.raw" "$work/second.qcow2"
must qemu-img create -q -f qcow2 -F raw -b "$work/first.raw" "$work/overlay.qcow2"
must qemu-io -c 'write -P 7 1M 64k' "$work/overlay.qcow2"
must qemu-img convert -O raw "$work/overlay.qcow2" "$work/written.raw"
printf 'a long secret' >"$work/key"

# day CLIENT SERVER: what users do with a server; $work/CLIENT-SERVER/answers gets what they see
day() (
  client=${!1} program=${!2} scratch=$work/$1-$2 place=$work/$1-$2/place faults=0
  export HOME=$scratch/home
  mkdir -p "$place" "$HOME"
  trap end_servers EXIT
  must "$program" --store "$place/store" init
  must "$program" --store "$place/store" config undelete.days 3 # the releases have different defaults
  must "$client" --store "$place/local" init
  must "$client" --store "$place/local" checkin "$work/first.raw" sent --message local
  must "$program" --store "$place/store" user add anna --administrator --password-file "$work/key"
  token=$("$program" --store "$place/store" token create day --user anna 2>/dev/null)
  spare=$("$program" --store "$place/store" token create spare --user anna --json 2>/dev/null | sed 's/.*"id":"\([0-9a-f]*\)".*/\1/')
  serve "$program" --store "$place/store" serve --listen 127.0.0.1:0
  url=$address
  must "$client" login "$url" <<<"$token"
  while read -r words; do
    echo "\$ ${words//$spare/ID}"
    if [ "$words" = write ]; then write_live "$program" "$place/store"; else
      # shellcheck disable=SC2086
      (cd "$place" && timeout 300 "$client" --store "$url" $words 2>&1 </dev/null)
    fi
    echo "status $?"
  done <<END >"$scratch/answers"
checkin $work/first.raw web --message one --json
checkin $work/second.qcow2 web --json
remove web --keep-hourly 1 --dry-run --json
checkin --keep-file $work/second.qcow2 kept --json
checkin --backing web@1 $work/overlay.qcow2 backed --json
list --json
versions web --json
show web --json
ls -R web@1:/etc --json
ls web:/nowhere
cat web@1:/etc/hostname
extract web:/etc out --json
compare web@1 web@2 --json
search hostname --json
sbom web@1 --json
packages web@1 --json
checkout web@1 first.raw
checkout kept kept.qcow2 --original
checkout backed backed.raw
clone web@1 vm --json
write
live --json
commit vm vm --json
checkout vm vm.raw
discard vm --json
pull sent local --json
push web@2 local --json
token revoke $spare --json
token --json
user add ben --password-file $work/key --group web --json
user --json
access web --grant @everybody:read --json
label web a=b --json
lock web --json
remove web@2
unlock web --json
rename kept other --json
provenance vm --json
outdated --json
remove web@2 --json
log --json
config --json
gc --json
verify --json
END
  stop
  check "disks come back ($1 client, $2 server)" eval "cmp $work/first.raw $place/first.raw && cmp $work/second.qcow2 $place/kept.qcow2 &&
    cmp $work/written.raw $place/backed.raw && cmp $work/written.raw $place/vm.raw"
  exit $faults
)

# restores MIRROR VERSION FILE
restores() {
  rm -rf "$work/restored" "$work/restored.raw"
  "$new" --store "$work/restored" mirror --restore "$1" && "$new" --store "$work/restored" checkout "$2" "$work/restored.raw" &&
    cmp "$work/$3" "$work/restored.raw"
}

# unharmed STORE: the earlier program cannot read the records of a new version, and neither its repair nor its gc loses anything
unharmed() {
  "$old" --store "$1" repair
  "$old" --store "$1" gc
  "$new" --store "$1" verify && "$new" --store "$1" checkout web@2 "$1.3" && cmp "$work/written.raw" "$1.3"
}

# stored OPTION...: a store that the earlier program wrote, made with these options, opens whole
stored() {
  local store=$work/store$* directory= mirror= pid pids
  must "$old" --store "$store" init "$@"
  must "$old" --store "$store" checkin "$work/first.raw" web
  must "$old" --store "$store" clone web vm
  write_live "$old" "$store"
  if [ $# = 0 ] && [ "$(id -u)" = 0 ] && [ -e /dev/fuse ]; then
    directory=$work/live
    mkdir "$directory"
    must "$old" --store "$store" mount --live --background "$directory"
    must cp -r "$work/second.raw" "$work/tree" "$directory"
    must sleep 12 # so that the file is stored, and a part of it written again
    must dd if="$work/written.raw" of="$directory/second.raw" bs=64k seek=16 skip=16 count=1 conv=notrunc status=none
    cp "$directory/second.raw" "$work/changed.raw"
    must pgrep -f -- "mount --live .*$directory"
    pids=$(<"$scratch/must")
    must "$old" umount "$directory"
    # The 'umount' of early releases does not wait for the process.
    for pid in $pids; do must timeout 120 tail --pid "$pid" -s 0.1 -f /dev/null; done
  fi
  if "$old" --store "$store" mirror --help 2>&1 | grep -q -e --restore; then
    mirror=$store.mirror
    must "$old" --store "$store" mirror "$mirror"
    check "its mirror restores${*:+ ($*)}" restores "$mirror" web@1 first.raw
  fi
  check "its store opens${*:+ ($*)}" eval "$new --store $store commit vm web && $new --store $store checkout web@1 $store.1 && $new --store $store checkout web@2 $store.2 &&
    cmp $work/first.raw $store.1 && cmp $work/written.raw $store.2 && $new --store $store rebuild catalog && $new --store $store gc && $new --store $store verify"
  [ -z "$mirror" ] || {
    check "its mirror is updated${*:+ ($*)}" "$new" --store "$store" mirror "$mirror" --verify 100%
    check "the updated mirror restores${*:+ ($*)}" restores "$mirror" web@2 written.raw
  }
  [ "$commit" != $last ] || check "it does no harm to the upgraded store${*:+ ($*)}" unharmed "$store"
  [ -z "$directory" ] || {
    must "$new" --store "$store" mount --live --background "$directory"
    check "its live directory opens" eval "cmp $work/changed.raw $directory/second.raw && diff -r $work/tree $directory/tree"
    must "$new" umount "$directory"
  }
}

# refused: this client says that the earlier server must be upgraded, and leaves its store alone
refused() {
  local store=$work/served token
  must "$old" --store "$store" init
  must "$old" --store "$store" checkin "$work/first.raw" web
  must "$old" --store "$store" user add anna --administrator --password-file "$work/key"
  token=$("$old" --store "$store" token create day --user anna 2>/dev/null)
  serve "$old" --store "$store" serve --listen 127.0.0.1:0
  INTARSIA_TOKEN=$token "$new" --store "$address" rename web other >"$work/refusal" 2>&1
  stop
  check "its server is refused" grep 'upgrade the server' "$work/refusal"
  check "the refused command changes nothing" "$old" --store "$store" show web
}

[ "$commit" = $last ] || refused
stored
export INTARSIA_KEY_COMMAND="cat $work/key"
stored --encrypt
unset INTARSIA_KEY_COMMAND

[ "$commit" = $last ] || exit $faults
days=()
for who in "old old" "old new" "new old"; do
  # shellcheck disable=SC2086
  day $who &
  days+=($!)
done
for each in "${days[@]}"; do wait "$each" || faults=1; done
check "its client gets from this server what it got" "$here/answers.py" "$work/old-old/answers" "$work/old-new/answers"
check "this client gets the same from its server" "$here/answers.py" "$work/old-old/answers" "$work/new-old/answers"
exit $faults
