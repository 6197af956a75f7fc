#!/bin/bash
# Works with a detached VM: --disk, --mount, shell, exec, copy, ssh and rsync, a reboot, stop, commit, a host
# shutdown, start, a full disk, a kill and --timeout.
#
#   interop/boot/daily.sh [DISK]
#
# DISK is the disk of small-disk.sh; without it one is built, which needs root. Its kernel has no 9p, so the host needs
# virtiofsd. INTARSIA_COMMAND selects the program.
set -eu
here=$(dirname "$(readlink -f "$0")")
command=${INTARSIA_COMMAND:-$here/../../intarsia}
work=$(mktemp -d /var/tmp/intarsia-daily-XXXXXX)
export INTARSIA_STORE=$work/store
trap '$command -q stop dev --force 2>/dev/null || true; rm -rf "$work"' EXIT
disk=$(readlink -f "${1:-$work/small.raw}")
[ $# -gt 0 ] || "$here/small-disk.sh" "$disk"
cd "$work"
mkdir runtime
export XDG_STATE_HOME="$work/user state"
export XDG_RUNTIME_DIR=$work/runtime # for the VM's keys and sockets
exec </dev/null

# check WHAT COMMAND...
check() {
  local what=$1
  shift
  "$@" || { echo "daily.sh: failed: $what" >&2 && exit 1; }
  echo "ok: $what"
}

# exits STATUS TEXT COMMAND...
exits() {
  local wanted=$1 text=$2 status=0 output
  shift 2
  output=$("$@" 2>&1) || status=$?
  [ $status = "$wanted" ] && grep -q -- "$text" <<<"$output" || { echo "status $status: $output" >&2 && false; }
}

# eventually CONDITION
eventually() {
  for _ in {1..300}; do
    ! eval "$1" || return 0
    sleep 1
  done
  false
}

guest() { $command exec dev -- "$@"; }
no_vm_files() { [ -z "$(ls -A runtime)" ] && [ -z "$(find store -type s)" ]; }
options="--no-network --memory 256MiB"

$command -q init
$command -q checkin "$disk" small
check 'a boot that exceeds --timeout fails' exits 1 'did not boot within 1 s' $command run small $options --timeout 1 --detach
check 'it leaves no clone, keys or sockets' eval '[ "$($command live --json | jq length)" = 0 ] && no_vm_files'

$command -q clone small dev
mkdir 'read only' writable
ln -s writable link
echo hello >'read only/file'
ssh-keygen -q -t ed25519 -N '' -f user-key
check 'a detached VM starts from a terminal, which then closes' script -qec "$command run live/dev --detach $options \
  --disk 3GiB --ssh-key user-key.pub --mount 'read only:/src' --mount link:/out:rw" /dev/null
check 'the root file system on LVM has grown' guest '[ $(df -m --output=size / | tail -n 1) -gt 2700 ]'
check 'the guest sees only the shared directories, and cannot make one writable' \
  guest '[ "$(ls -A /src)" = file ] && [ -z "$(ls -A /out)" ] && mount -o remount,rw /src && ! touch /src/new && cp /src/file /out/'
check 'a writable share reaches the host' cmp 'read only/file' writable/file
check 'copy in' $command -q copy -r 'read only' 'dev:/root/a b'
check 'copy out' $command -q copy 'dev:a b/file' .
check 'the copy is intact' cmp 'read only/file' file
check 'shell has a terminal and returns its status' exits 7 /dev/pts/ script -qec "$command shell dev" /dev/null <<<'tty; exit 7'

# Under nohup, the shell would inherit an ignored SIGHUP.
env --default-signal=HUP script -qc "$command shell dev" /dev/null <<<'touch /out/opened; sleep 600' >/dev/null &
terminal=$!
check 'another shell opens' eventually '[ -e writable/opened ]'
kill -KILL $terminal
wait $terminal 2>/dev/null || true
check 'closing its terminal ends the shell, but not the VM' guest 'timeout 300 sh -c "while pidof sleep; do usleep 500000; done"'

check 'exec has a terminal if it is typed in one' exits 0 /dev/pts/ script -qec "$command exec dev -- tty" /dev/null
check 'but not in a pipeline' exits 0 'not a tty' script -qec "$command exec dev -- tty | cat" /dev/null
check 'exec sets the user, directory and variables' exits 0 '^www-data /tmp a b$' \
  $command exec dev --user www-data --workdir /tmp --env 'X=a b' -- 'echo "$(id -un) $PWD $X"'
check 'that user can open its streams by name' exits 0 '^text$' \
  $command exec dev --user www-data -- 'true </proc/self/fd/0 >/proc/self/fd/2 && echo text >/proc/self/fd/1'

# timeout passes a signal on to its process group, as a terminal does with Ctrl-C.
timeout 600 $command exec dev --user www-data -- 'sleep 600 & echo started; wait' >output &
check 'a command without a terminal starts' eventually 'grep -q started output'
kill -INT $!
wait $! || true
check 'Ctrl-C ends it and its children' guest 'timeout 60 sh -c "while pidof sleep; do usleep 500000; done"'

$command shell dev --ssh-config >ssh-config
check 'rsync works with the printed configuration' rsync -e 'ssh -F ssh-config' 'read only/file' dev:synced

boot=$(guest cat /proc/sys/kernel/random/boot_id)
check 'a reboot ends a command' exits 255 '' guest 'sync; reboot -f'
check 'the shares are back after the reboot' guest "! grep $boot /proc/sys/kernel/random/boot_id && grep -q hello /src/file"
guest 'cut -s -d" " -f2 /run/intarsia/root.keys; for key in /run/intarsia/host-key*; do sed -n 4p $key; done' >keys
check stop $command stop dev
check 'it leaves no keys or sockets' no_vm_files

$command -q commit dev saved
$command -q checkout saved saved.raw
check 'the committed disk contains none of the five keys' eval '[ "$(grep -c . keys)" = 5 ] && ! grep -qaFf keys saved.raw'
check 'nor a change to the accounts or to sshd' eval '$command compare small saved >changes && grep -q "/root/a b" changes &&
  ! grep -E "/etc/(ssh/.*conf|passwd|shadow|pam)|/\.ssh" changes'

mkdir inner
check 'the clone boots again' $command run live/dev --detach $options --mount inner:/out/inner:rw --mount writable:/out:rw
check 'it has kept its files' guest 'grep -q hello "a b/file"'
owner() { $command live --json | jq -r '.[0].usedBy | split(" ")[1]'; }
owner=$(owner)
guest 'echo precious >notes'
for signal in TERM HUP; do kill -$signal $(ps -o pid= --ppid "$owner") "$owner" 2>/dev/null || true; done
check 'start follows a shutdown of the host' $command start dev
check 'the last write is intact, and the SSH configuration still works' exits 0 precious ssh -F ssh-config dev cat notes
check 'the nested shares are back' eval 'guest touch /out/inner/new && [ -e inner/new ]'
check 'the console log can be read' exits 0 'login:' $command shell dev --console-log

guest 'n=0; while fallocate -l 64M part$n; do n=$((n + 1)); done; rm part$n; cat /dev/zero >rest; sync; cat /dev/zero >>rest; true'
check 'a guest with a full disk stops' $command stop dev
check 'a boot with other options fails' exits 1 'did not boot within 1 s' $command run live/dev --detach --memory 256MiB --timeout 1
check 'and leaves the saved options alone' exits 0 restrict=on $command start dev --dry-run
check 'remove warns that the VM needs a version' exits 0 "backs the VM 'dev'" $command remove saved@1 --dry-run
check 'it boots with a larger disk' $command start dev --disk 4GiB
check 'and has room again' guest '[ $(df -m --output=size / | tail -n 1) -gt 3700 ] && [ ! -L /etc/ssh/sshd_config.d/00-* ]'

owner=$(owner)
children=$(ps -o pid= --ppid "$owner")
# The children go first, because one of them would delete the keys at once.
kill -STOP "$owner"
kill -KILL $children "$owner"
check 'a killed VM leaves its keys behind' eval '! no_vm_files'
check 'the next command removes them' eventually '$command list >/dev/null && no_vm_files'
check 'the VM is no longer listed as running' exits 1 'is not running' guest true
