#!/bin/bash
# Installs sshd in an edit, and logs in to two VMs of the result, which must have host keys of their own.
#
#   interop/boot/host-keys.sh DISK
#
# DISK is Debian for BIOS, with DHCP and without cloud-init, like plain-bios.raw of disks.sh. Needs root and a Debian
# mirror. INTARSIA_COMMAND selects the program.
set -eu
command=${INTARSIA_COMMAND:-$(dirname "$(readlink -f "$0")")/../../intarsia}
disk=$(readlink -f "$1")
work=$(mktemp -d /var/tmp/intarsia-host-keys-XXXXXX)
trap 'wait; rm -rf "$work"' EXIT
cd "$work"
export PATH=$PATH:/usr/sbin:/sbin INTARSIA_STORE=$work/store

fail() {
  echo "host-keys.sh: $*" >&2
  exit 1
}

# login NAME: boots a copy in plain QEMU, because 'run' would supply keys. NAME.hosts gets the server's key.
login() (
  deadline=$((SECONDS + 900))
  port=$(python3 -c 'import socket; print(socket.create_server(("127.0.0.1", 0)).getsockname()[1])')
  qemu-system-x86_64 -accel tcg -m 512 -display none -serial "file:$1.log" \
    -drive file=web.raw,format=raw,if=virtio,snapshot=on -device virtio-rng-pci \
    -nic "user,model=virtio-net-pci,restrict=on,hostfwd=tcp:127.0.0.1:$port-:22" 2>"$1.err" &
  vm=$!
  trap 'kill $vm; wait' EXIT
  until ssh -qF none -i id -p "$port" -o BatchMode=yes -o ConnectTimeout=20 -o StrictHostKeyChecking=accept-new \
    -o HostKeyAlias=web -o "UserKnownHostsFile=$1.hosts" root@127.0.0.1 true; do
    if ! kill -0 $vm || [ $SECONDS -gt $deadline ]; then fail "no login to the $1 VM: $(tail "$1.log" "$1.err")"; fi
    sleep 2
  done
  echo "ok: logged in to the $1 VM, $(ssh-keygen -lf "$1.hosts" | head -1)"
)

ssh-keygen -qt ed25519 -N '' -f id
$command -q init
$command -q checkin "$disk" debian
# The command prints the last full line of each private key.
# shellcheck disable=SC2016
$command edit debian --as web --env DEBIAN_FRONTEND=noninteractive --ssh-key root:id.pub --chroot -- sh -ec '
  { apt-get -qq update; apt-get -qq purge openssh-server; apt-get -qq --no-install-recommends install openssh-server; } >&2
  sync
  for key in /etc/ssh/ssh_host_*_key; do tail -3 "$key" | head -1; done' >secrets
[ "$(grep -c '.\{60\}' secrets)" = 3 ] || fail "the package generated no keys"
$command -q checkout web web.raw
! grep -qaFf secrets web.raw || fail "the disk still contains a private key"
echo "ok: the disk contains no generated key"

login first &
login second
wait $!
! grep -qFf first.hosts second.hosts || fail "both VMs have the same host key"
