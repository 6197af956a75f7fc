#!/bin/bash
# Tests ssh:// stores against a real sshd on loopback, which has its own configuration, host key and port.
set -euo pipefail
program=${INTARSIA_COMMAND:-$(cd -- "$(dirname -- "$0")/.." && pwd -P)/intarsia}
work=$(mktemp -d)
cd "$work"
sshd=
trap '[ -z "$sshd" ] || kill $sshd; rm -rf "$work"' EXIT
fail() { echo "ssh.sh: $*" >&2; exit 1; }
refused() { # MESSAGE ARGUMENT...
  local message=$1
  shift
  ! "$program" "$@" 2>error || fail "not refused: $*"
  grep -qF -- "$message" error || fail "$*: $(cat error)"
}
await() { for _ in $(seq 1200); do "$@" && return; sleep 0.1; done; fail "timed out: $*"; }
far_side_is_gone() { ! pgrep -f -- "--store $work/.* serve-ssh" >/dev/null; }

far="$work/far 'side' \$(false)"
mkdir bin
printf '#!/bin/sh\necho Welcome\nexec "%s" "$@"\n' "$program" >bin/intarsia
chmod +x bin/intarsia
for key in host full restricted; do ssh-keygen -q -t ed25519 -N '' -f $key; done
head -c 32 /dev/urandom | base64 >store.key
{
  cat full.pub
  echo "restrict,command=\"intarsia --key-file $work/store.key --store $work/vault serve-ssh --append-only\" $(cat restricted.pub)"
} >authorized_keys
port=$(python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])')
cat >sshd_config <<END
ListenAddress 127.0.0.1:$port
HostKey $work/host
AuthorizedKeysFile $work/authorized_keys
AuthenticationMethods publickey
PidFile none
StrictModes no
SetEnv PATH=$work/bin:/usr/bin:/bin
END
echo "[127.0.0.1]:$port $(cat host.pub)" >known_hosts
[ "$(id -u)" != 0 ] || mkdir -p /run/sshd
/usr/sbin/sshd -D -f "$work/sshd_config" -E "$work/sshd.log" &
sshd=$!
await grep -qs listening sshd.log
use() { export INTARSIA_SSH_COMMAND="ssh -F none -i $work/$1 -o IdentitiesOnly=yes -o BatchMode=yes -o UserKnownHostsFile=$work/known_hosts"; }
host=ssh://$(id -un)@127.0.0.1:$port
export INTARSIA_STORE=$work/near XDG_CACHE_HOME=$work/cache

echo "An unrestricted key"
use full
"$program" -q --store "$far" init
seq 2000000 >small.raw
truncate -s 16M small.raw
"$program" -q checkin small.raw small
"$program" push small "$host$far"
"$program" -q --store "$host$far" checkout small back.raw
cmp small.raw back.raw
[ "$(grep -c Accepted sshd.log)" = 2 ] || fail "a command logged in more than once"
"$program" -q --store "$host$far" remove small --all
use host
refused "Permission denied" --store "$host$far" list

echo "An append-only key"
use restricted
vault=$host$work/vault
"$program" -q --store vault --key-file store.key init --encrypt
"$program" -q describe small "a setting that is not copied"
"$program" push --all "$vault"
refused "does not permit" --store "$vault" remove small@1
refused "does not permit" --store "$vault" gc
refused "does not permit" --store "$vault" rename small other
refused "restricted to the store" --store "$host$far" list

echo "nightly --test"
tested() { # STATUS TEXT [SETTING]
  printf "connect = 'test:///default'\npush = '%s'\n%s\n" "$vault" "${3-}" >nightly.toml
  "$program" nightly --config nightly.toml --test --json >checks || true
  jq -e --arg status "$1" --arg text "$2" \
    '.[] | select(.check | startswith("push")) | .status == $status and (.remedy // "" | contains($text))' checks >/dev/null ||
    fail "$*: $(cat checks)"
}
await far_side_is_gone
find vault | sort >before
tested ok ""
await far_side_is_gone
find vault | sort | diff before -
tested failed "remove the retention settings" "push-keep-daily = 7"
INTARSIA_SSH_COMMAND="ssh -F none -i $work/restricted -o UserKnownHostsFile=/dev/null" tested failed "accept the host key"
use host
tested failed authorized_keys
use restricted

echo "A push that is cut"
head -c 200M /dev/urandom >large.raw
"$program" -q checkin large.raw large
# The first login ends after 150 MiB, and no other succeeds.
cat >cut <<END
#!/bin/sh
mkdir $work/cut-once || exit 1
exec $INTARSIA_SSH_COMMAND -o ProxyCommand="python3 $work/cut.py" "\$@"
END
cat >cut.py <<END
import os, socket, threading
server = socket.create_connection(("127.0.0.1", $port))
def back():
    while data := server.recv(65536):
        os.write(1, data)
threading.Thread(target=back, daemon=True).start()
left = 150 << 20
while left > 0 and (data := os.read(0, 65536)):
    server.sendall(data)
    left -= len(data)
os._exit(0)
END
INTARSIA_SSH_COMMAND="sh $work/cut" refused "" push large "$vault"
cat error
await far_side_is_gone
sent=$("$program" --json push large "$vault" | jq .sentBytes)
again=$((sent - (50 << 20)))
echo "sent again: $again bytes"
[ $again -le 64000000 ] || fail "too much was sent again"
"$program" -q --store second init
"$program" -q --store second config accept.decrypted on
"$program" -q --store second pull large "$vault"
"$program" -q --store second checkout large large.back
cmp large.raw large.back
await far_side_is_gone

# What 'nightly --set' prints is all that a new destination needs.
printf 'IdentityFile %s/new/id_ed25519\nUserKnownHostsFile %s/new/known_hosts\n' "$work" "$work" >ssh_config
export INTARSIA_SSH_COMMAND="ssh -F $work/ssh_config -o BatchMode=yes"
nightly="$host$far \"2\""
"$program" --json nightly --config nightly.toml --set "push=$nightly" >set.json
fingerprint=$(ssh-keygen -lf host.pub | cut -d ' ' -f 2)
[ "$(jq -r '.ssh[0].fingerprint' set.json)" = "$fingerprint" ] || fail "$(cat set.json)"
PATH=$work/bin:$PATH sh -c "$(jq -r '.ssh[0].init' set.json)"
jq -r '.ssh[0].authorizedKeys' set.json >>authorized_keys
refused "Host key verification failed" --store "$nightly" list
"$program" --json nightly --config nightly.toml --set "host-key=$fingerprint" | jq -e '.ssh[0] | .fingerprint == null and .error == null'
"$program" --store "$nightly" list
refused "does not permit" --store "$nightly" gc
echo "[127.0.0.1]:$port $(cat full.pub)" >new/known_hosts
refused "has changed" nightly --config nightly.toml --set "host-key=$fingerprint"
await far_side_is_gone
echo "ssh.sh: passed"
