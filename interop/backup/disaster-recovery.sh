#!/bin/bash
# disaster-recovery.sh: follows "From an off-site store" in docs/guides/disaster-recovery.md. Backs up two VMs, pushes them over SSH, deletes the VMs and their store, and restores them from the copy.
# Each guest is a boot sector that prints its disk's second sector. One has a secret sealed in its TPM, and a cloud-init CD-ROM.
# Needs root, libvirtd at qemu:///system, and the packages binutils, genisoimage, iproute2, openssh-server, python3, swtpm-tools and tpm2-tools.
set -euo pipefail
program=${INTARSIA_COMMAND:-$(cd -- "$(dirname -- "$0")/../.." && pwd -P)/intarsia}
work=$(mktemp -d) web=tpm-web-$$ db=tpm-db-$$ bridge=tpm-br$$
export LIBVIRT_DEFAULT_URI=qemu:///system
v() { virsh -q "$@" >/dev/null; }
delete() { for vm; do v destroy "$vm" 2>/dev/null || true; v undefine "$vm" 2>/dev/null || true; done; }
trap 'delete $web $db $web-restored; kill $(jobs -p) 2>/dev/null || true; ip link delete $bridge 2>/dev/null || true; rm -rf "$work"' EXIT
trap 'echo "disaster-recovery.sh: failed at line $LINENO" >&2' ERR
chmod 755 "$work"
cd "$work"
mkdir host
intarsia() { "$program" "$@"; }

# await COMMAND...: runs it until it succeeds, for up to two minutes.
await() {
  for _ in {1..600}; do "$@" && return; sleep 0.2; done
  return 1
}

as --32 -o boot.o <<'END'
.code16
  xor %ax, %ax; mov %ax, %ds; mov %ax, %es
  mov $0x0201, %ax; mov $2, %cx; xor %dh, %dh; mov $0x7e00, %bx; int $0x13  # read the second sector
  mov $0x7e00, %si; mov $0x3f8, %dx; cld
1: lodsb; test %al, %al; jz 2f; out %al, %dx; jmp 1b                        # print it to the serial port
2: cli; hlt; jmp 2b
.org 510
.word 0xaa55
END
objcopy -O binary -j .text boot.o boot.bin

# create VM DEVICES
create() {
  { cat boot.bin; echo "data of $1"; } >host/"$1".raw
  truncate -s 8M host/"$1".raw
  v define /dev/stdin <<END
<domain type='qemu'><name>$1</name><memory unit='MiB'>32</memory><os><type arch='x86_64' machine='pc'>hvm</type></os>
<devices><disk type='file'><driver name='qemu' type='raw'/><source file='$work/host/$1.raw'/><target dev='vda' bus='virtio'/></disk>
<serial type='pty'><log file='$work/$1.console'/></serial>$2</devices></domain>
END
}
has_booted() { await grep -qs "data of $1" "$1".console; }
tpm_directory() { echo "/var/lib/libvirt/swtpm/$(virsh -q domuuid "$1")/tpm2"; }

# with_tpm VM COMMAND...: runs a command with the TPM of a stopped VM.
with_tpm() {
  rm -f tpm.sock*
  swtpm socket --tpm2 --tpmstate "dir=$(tpm_directory "$1"),mode=0600" --flags not-need-init,startup-clear \
    --server type=unixio,path=tpm.sock --ctrl type=unixio,path=tpm.sock.ctrl --log file=swtpm.log &
  await test -S tpm.sock -a -S tpm.sock.ctrl
  TPM2TOOLS_TCTI=swtpm:path=$work/tpm.sock "${@:2}"
  swtpm_ioctl --unix tpm.sock.ctrl -s
  wait $!
}
seal() {
  tpm2_createprimary -Q -G ecc -c parent.ctx -a 'fixedtpm|fixedparent|sensitivedataorigin|userwithauth|restricted|decrypt|noda'
  echo "$1" | tpm2_create -Q -C parent.ctx -i - -c sealed.ctx -a 'fixedtpm|fixedparent|userwithauth|noda'
  tpm2_flushcontext -t
  tpm2_evictcontrol -Q -c sealed.ctx 0x81000100
}
has_secret() {
  v destroy "$1"
  [ "$(with_tpm "$1" tpm2_unseal -c 0x81000100)" = "volume key" ]
  echo "$1: the sealed secret is readable"
}

echo '#cloud-config' >user-data
genisoimage -quiet -V cidata -r -o seed.iso user-data
cp seed.iso host/
create $web "<tpm model='tpm-tis'><backend type='emulator' version='2.0'/></tpm>
<disk type='file' device='cdrom'><driver name='qemu' type='raw'/><source file='$work/host/seed.iso'/><target dev='hdc'/></disk>"
create $db "<interface type='bridge'><source bridge='br-lost'/><model type='virtio'/></interface>"
v start $web
has_booted $web
owner=$(stat -c '%U %G %a' "$(tpm_directory $web)"{,/tpm2-00.permall})
v destroy $web
with_tpm $web seal "volume key"
v start $web

# The off-site host: an sshd on loopback, with an encrypted store and an append-only key.
port=$(python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])')
ssh-keygen -q -t ed25519 -N '' -f host_key
echo "vault $(cat host_key.pub)" >known_hosts
cat >ssh_config <<END
Host vault
  HostName 127.0.0.1
  Port $port
  HostKeyAlias vault
  UserKnownHostsFile $work/known_hosts
  IdentityFile $work/host/id_ed25519
  IdentitiesOnly yes
  BatchMode yes
END
export INTARSIA_SSH_COMMAND="ssh -F $work/ssh_config"
mkdir -p /run/sshd
/usr/sbin/sshd -D -f /dev/null -E sshd.log -h "$work/host_key" -o "ListenAddress 127.0.0.1:$port" -o "PidFile $work/sshd.pid" \
  -o "AuthorizedKeysFile $work/authorized_keys" -o "StrictModes no" -o "PermitRootLogin forced-commands-only" -o "AuthenticationMethods publickey" &
await test -s sshd.pid
head -c 32 /dev/urandom >off-site.key
intarsia --store off-site --key-file off-site.key init --encrypt >/dev/null
offsite=ssh://root@vault$work/off-site

new_ssh_key() {
  ssh-keygen -q -t ed25519 -N '' -f host/id_ed25519
  echo "restrict,command=\"$program --store $work/off-site --key-file $work/off-site.key serve-ssh --append-only\" $(cat host/id_ed25519.pub)" >authorized_keys
}
# The nightly job itself would also back up this machine's other VMs.
back_up() {
  intarsia backup $web
  intarsia backup $db
  intarsia push --all "$offsite"
}
head -c 32 /dev/urandom >local.key
export INTARSIA_STORE=$work/host/store INTARSIA_KEY_COMMAND="cat $work/local.key"
new_ssh_key
intarsia init --encrypt >/dev/null
back_up

echo "== A restore beside the original gets its own TPM"
intarsia restore $web --copy images
[ "$(stat -c '%U %G %a' "$(tpm_directory $web-restored)"{,/tpm2-00.permall})" = "$owner" ]
has_secret $web-restored

echo "== The host is lost"
state=$(tpm_directory $web)
delete $web $db $web-restored
[ ! -e "$state" ]
rm -r host images ./*.console
mkdir host
unset INTARSIA_STORE INTARSIA_KEY_COMMAND

echo "== The most urgent VM"
new_ssh_key
intarsia --store "$offsite" list
intarsia --store "$offsite" versions $web
ip link add $bridge up type bridge
# --trust keeps the log of the serial port.
intarsia --store "$offsite" restore $web --copy images --trust
has_booted $web
cmp seed.iso "$(virsh -q domblklist $web | awk '$1 == "hdc" { print $2 }')"

echo "== The local store, the other VM and the next backups"
export INTARSIA_STORE=$work/host/store INTARSIA_KEY_COMMAND="cat $work/local.key"
intarsia init --encrypt >/dev/null
intarsia pull --all "$offsite"
intarsia restore $db --copy images --trust --network br-lost=$bridge
has_booted $db
back_up
intarsia backups
intarsia --store "$offsite" show $db@2 >/dev/null
has_secret $web

echo "== A rollback includes the TPM"
with_tpm $web tpm2_clear
intarsia restore $web@1 --replace
v start $web
has_secret $web
echo "both guests booted with their data, and their backups continue"
