#!/usr/bin/env bash
# commands.sh [--keep DIR] DISK.raw [STEP...]: checks in a file system that has millions of files below /var/mail, and runs the commands that
# read it. Compares their answers with the kernel's, prints each one's time and peak memory, and fails if it takes too much memory.
# --keep DIR keeps the store, so that single steps can be repeated. Needs root, curl, jq and GNU time.
set -euo pipefail
intarsia=${INTARSIA_COMMAND:-$(cd -- "$(dirname -- "$0")/../.." && pwd -P)/intarsia}
work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-many-files.XXXXXX")
kept=$work
if [ "$1" = --keep ]; then
  kept=$(realpath -m -- "$2")
  shift 2
fi
disk=$(realpath -- "$1")
shift
[ $# != 0 ] || set -- checkin browse search compare maintain push scan mount extract inventory serve checkout
export INTARSIA_STORE=$kept/store LC_ALL=C
timer=''
trap '[ -z "$timer" ] || pkill -P $timer || true; umount -q "$work/root" || true; wait; rm -rf --one-file-system "$work"' EXIT
cd "$work"
mkdir -p root "$kept"

fail() {
  echo "${0##*/}: $*" >&2
  exit 1
}

# expect WHAT EXPECTED: compares standard input.
expect() {
  local actual
  actual=$(cat)
  [ "$actual" = "$2" ] || fail "$1: expected $2, but got ${actual:0:200}"
}

timed=(/usr/bin/time -q -o "$work/time" -f '%e %U %S %M' "$intarsia")

# report LABEL
report() {
  awk -v label="$1" '{ printf "| %s | %.1f | %.0f | %d |\n", label, $1, $2 + $3, $4 / 1024 }' time >&3
  (($(cut -d' ' -f4 time) / 1024 <= limit_mib)) || echo "$1 used more than $limit_mib MiB" >>excesses
}

# run LABEL ARGUMENT...
run() {
  "${timed[@]}" "${@:2}" || fail "$1 exited with $?"
  report "$1"
}

# start PATH ARGUMENT...: starts a command in the background, and waits until it has created the path.
start() {
  "${timed[@]}" -q "${@:2}" >/dev/null &
  timer=$!
  until [ -e "$1" ]; do
    kill -0 $timer
    sleep 0.2
  done
}

# stop LABEL
stop() {
  pkill -P $timer
  wait $timer || true
  timer=''
  report "$1"
}

list_mail() { (cd root && find var/mail -type f); }
digest() { sort | sha256sum; }

ask_kernel() {
  mount -o loop,ro "$disk" root
  message=/$(cd root && find var/mail -type f -size +0 -print -quit)
  cp "root$message" "$kept/message"
  list_mail >paths
  umount root
  files=$(wc -l <paths) siblings=$(grep -c "^$(dirname "${message#/}")/" paths) paths_digest=$(digest <paths)
  declare -p message files siblings paths_digest >"$kept/facts"
}

step_checkin() {
  local limit_mib=$((files > 2000000 ? files / 2000 : 1000))
  mkdir -p small/etc
  echo small >small/etc/hostname
  mke2fs -q -t ext4 -d small small.raw 8M >/dev/null
  "$intarsia" -q init
  "$intarsia" -q checkin small.raw small
  run checkin -q checkin "$disk" server
}

step_browse() {
  run show --json show server | jq ".disks[0].partitions[0].files >= $files" | expect show true
  run cat cat "server:$message" | cmp - "$kept/message"
  run ls ls "server:${message%/*}" | grep -c '\.mail' | expect ls "$siblings"
}

step_search() {
  run 'first search' search hostname | grep -c /etc/hostname | expect 'search in another image' 1
  run 'search by name' search "${message##*/}" | grep -cF "$message" | expect 'search by name' 1
  run 'search --sha256' search --sha256 "$(sha256sum <"$kept/message" | cut -c1-64)" | grep -cF "$message" | expect 'search --sha256' 1
  run 'search for all files' search '*.mail*' | grep -c /var/mail/ | expect 'search for all files' "$files"
}

step_compare() { run compare compare small server | grep -c '\.mail' | expect compare "$files"; }

step_maintain() {
  for command in stats gc verify; do run $command $command >/dev/null; done
}

step_push() {
  "$intarsia" -q --store copy init
  run push -q push server "$work/copy"
  "$intarsia" --store copy cat "server:$message" | cmp - "$kept/message"
  rm -r copy
}

# The peak includes the scanner, so it skips large files: grep holds a whole line in memory.
step_scan() {
  cat >scanner <<END
#!/bin/sh
find -H "\$@" -size -1024k -exec grep -lxF -- '$(head -1 "$kept/message")' {} + | sed 's/\$/: Marker FOUND/'
END
  chmod +x scanner
  run scan scan server --with "$work/scanner" | grep -cF "$message" | expect scan 1
}

step_mount() {
  start root/var mount server root
  list_mail | digest | expect mount "$paths_digest"
  cmp "root$message" "$kept/message"
  stop 'mount and find'
}

step_extract() { run 'extract as tar' -q extract server:/var - | tar t | grep -v '/$' | digest | expect extract "$paths_digest"; }

step_inventory() {
  run inventory -q inventory inventory
  grep -c '\.mail' inventory/files.csv | expect inventory "$files"
  rm -r inventory
}

get() { curl -fsSL --unix-socket socket "http://localhost$1"; }

step_serve() {
  start socket serve --socket "$work/socket"
  for page in / /images /store /images/server /images/server/1 /compare/small/1/server/1; do get $page >/dev/null; done
  get "/images/server/1/files${message%/*}" | grep -F .mail >/dev/null || fail 'the file browser lists no message'
  # A slow search continues in the background.
  local deadline=$((SECONDS + 600))
  until get "/search?q=${message##*/}" | grep -F "${message%/*}" >/dev/null; do
    ((SECONDS < deadline)) || fail 'the search page does not find the message'
    sleep 2
  done
  get "/api/images/server/1/content$message" | cmp - "$kept/message"
  stop 'serve and browse'
}

step_checkout() {
  run checkout -q checkout server restored.raw
  qemu-img compare -q -f raw -F raw restored.raw "$disk" || fail 'the restored disk differs'
  rm restored.raw
}

[ -e "$kept/facts" ] || ask_kernel
# shellcheck source=/dev/null
. "$kept/facts"
# The limit is for two million files, and grows in proportion beyond that.
limit_mib=$((files > 2000000 ? 700 * files / 2000000 : 700))
exec 3>&1
printf '| %s files | seconds | CPU seconds | peak MiB |\n|---|--:|--:|--:|\n' "$files"
for step; do "step_$step"; done
[ ! -e excesses ] || fail "$(<excesses)"
