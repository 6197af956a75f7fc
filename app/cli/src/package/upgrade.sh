#!/bin/sh
# upgrade.sh OLD.deb NEW.deb: upgrades the package on a fresh Debian while its service, its timer and a VM are running.
#
# The system boots in a container without network access. Needs root, mmdebstrap and systemd-container.
set -eu
root=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-upgrade.XXXXXX")
container=
trap '[ -z "$container" ] || { kill "$container"; wait "$container" || :; }; rm -rf --one-file-system "$root" "$root.log"' EXIT
trap 'exit 130' INT TERM

packages=systemd-sysv,dbus,curl,e2fsprogs,libvirt-daemon-system,libvirt-clients,qemu-system-x86,qemu-utils
mmdebstrap --quiet --variant=minbase --include=$packages bookworm "$root"
cp "$1" "$root/root/old.deb"
cp "$2" "$root/root/new.deb"
# A container cannot give QEMU cgroups or namespaces of its own.
printf 'cgroup_controllers = []\nnamespaces = []\nremember_owner = 0\n' >>"$root/etc/libvirt/qemu.conf"

systemd-nspawn --quiet --directory="$root" --machine=intarsia-upgrade --register=no --keep-unit --private-network --console=read-only \
  --boot >"$root.log" 2>&1 &
container=$!
until [ -s "$root/etc/machine-id" ] && init=$(pgrep -P $container -x systemd); do
  kill -0 $container || { cat "$root.log" >&2; exit 1; }
  sleep 1
done

nsenter --all --target "$init" env -i HOME=/root PATH=/usr/sbin:/usr/bin LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive sh -eux <<'END'
trap '[ $? = 0 ] || journalctl --no-pager -n 40 -u "intarsia*"' EXIT
cd /root
eventually() { timeout 120 sh -c "until $1; do sleep 1; done" >/dev/null 2>&1; }
url=http://127.0.0.1:8470
eventually 'virsh uri'

apt-get install -qq --no-install-recommends ./old.deb </dev/null >/dev/null
sed -i 's/--keep-daily 7/--keep-last 9/' /etc/default/intarsia-backup
systemctl enable --now intarsia.service intarsia-backup.timer
eventually "curl -f $url/health"
export INTARSIA_STORE=unix:/run/intarsia/socket
mke2fs -q -t ext4 -d /etc first.raw 32M
intarsia checkin first.raw base
head -c 18 /dev/urandom | base64 >password
intarsia user add anna --password-file password
intarsia access base --grant anna:read
token=$(intarsia token create upgrade --user anna 2>/dev/null | grep -o 'intarsia_[[:alnum:]_-]*')

qemu-img convert -O qcow2 first.raw /var/lib/libvirt/images/vm.qcow2
cat >vm.xml <<XML
<domain type='qemu'><name>vm</name><memory unit='MiB'>64</memory><os><type>hvm</type></os><devices>
<disk type='file'><driver name='qemu' type='qcow2'/><source file='/var/lib/libvirt/images/vm.qcow2'/><target dev='vda' bus='virtio'/></disk>
</devices></domain>
XML
virsh 'define vm.xml; start --paused vm'
systemctl start intarsia-backup.service
virsh qemu-monitor-command vm --hmp 'qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend "write -P 7 31M 64k"'
server=$(systemctl show --value -p MainPID intarsia.service)

apt-get install -qq --no-install-recommends -o Dpkg::Options::=--force-confold ./new.deb </dev/null
eventually "[ \$(systemctl show --value -p MainPID intarsia.service) != $server ] && curl -f $url/health"
intarsia --version | grep -F "intarsia $(dpkg-deb -f new.deb Version) "
systemctl is-active intarsia.service intarsia-backup.timer
grep -q -- '--keep-last 9' /etc/default/intarsia-backup
curl -fsS -H "Authorization: Bearer $token" $url/files/base/1/base-1.raw | cmp - first.raw

systemctl start intarsia-backup.service
intarsia backups
virsh domstate vm | grep paused
virsh destroy vm
intarsia checkout vm@1 before.raw
cmp before.raw first.raw
intarsia checkout vm@2 after.raw
qemu-img compare after.raw /var/lib/libvirt/images/vm.qcow2
intarsia verify

apt-get purge -qq intarsia </dev/null >/dev/null
[ "$(systemctl is-active intarsia.service intarsia-backup.timer | sort -u)" = inactive ]
[ -s /var/lib/intarsia/store ]
END
echo "upgrade: passed" >&2
