#!/bin/sh
# upgrade.sh OLD.deb DIST: tests the packages in DIST under systemd. It upgrades OLD.deb, of 0.3.0 or later, on a fresh Debian while its
# service, its timer and a VM are running. It then runs the services of the tarball and the RPM on the same store.
#
# The system boots in a container without network access. Needs root, mmdebstrap and systemd-container.
set -eu
root=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-upgrade.XXXXXX")
container=
trap '[ -z "$container" ] || { kill "$container"; wait "$container" || :; }; rm -rf --one-file-system "$root" "$root.log"' EXIT
trap 'exit 130' INT TERM

packages=systemd-sysv,dbus,curl,e2fsprogs,libvirt-daemon-system,libvirt-clients,qemu-system-x86,qemu-utils,rpm
packages=$packages,iproute2,busybox-static,kmod,python3,linux-image-cloud-amd64
mmdebstrap --quiet --variant=minbase --include=$packages bookworm "$root"
cp "$1" "$root/root/old.deb"
cp "$2"/intarsia_*.deb "$root/root/new.deb"
cp "$2"/intarsia-*.rpm "$root/root/new.rpm"
cp "$2"/intarsia-*.tar.gz "$root/root/new.tar.gz"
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
eventually() { timeout 600 sh -c "until $1; do sleep 2; done" >/dev/null 2>&1; }
# Without a terminal, a question about a conffile makes dpkg fail.
install_deb() { apt-get install -qq --reinstall --allow-downgrades --no-install-recommends "$1" </dev/null >/dev/null; }
job() { systemctl show --value -p "$1" intarsia-backup.service; }
is_stopped() { [ "$(systemctl is-active intarsia.service intarsia-backup.timer | sort -u)" = inactive ]; }
url=http://127.0.0.1:8470
settings=/etc/intarsia/nightly.toml
eventually 'virsh uri'

# This installation keeps all backups.
install_deb ./old.deb
sed -i '/^keep-/d' $settings
echo "post-command = 'touch /root/post-command'" >>$settings
cp $settings settings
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
# The running VM's image is no reference for the backup: QEMU keeps the new cluster's metadata in its cache.
cp first.raw second.raw
qemu-io -f raw -c 'write -P 7 31M 64k' second.raw
server=$(systemctl show --value -p MainPID intarsia.service)

install_deb ./new.deb
eventually "[ \$(systemctl show --value -p MainPID intarsia.service) != $server ] && curl -f $url/health"
intarsia --version | grep -F "intarsia $(dpkg-deb -f new.deb Version) "
systemctl is-active intarsia.service intarsia-backup.timer
cmp settings $settings
curl -fsS -H "Authorization: Bearer $token" $url/files/base/1/base-1.raw | cmp - first.raw

# Let the timer start the job.
rm post-command
mkdir /run/systemd/system/intarsia-backup.timer.d
printf '[Timer]\nOnActiveSec=1\nRandomizedDelaySec=0\nAccuracySec=1\n' >/run/systemd/system/intarsia-backup.timer.d/now.conf
systemctl daemon-reload
systemctl restart intarsia-backup.timer
eventually '[ -e post-command ] && [ "$(systemctl is-active intarsia-backup.service)" != activating ]'
rm -r /run/systemd/system/intarsia-backup.timer.d
systemctl daemon-reload
eventually 'systemctl is-active intarsia-backup.service | grep -xE "inactive|failed"'
[ "$(job Result)" = success ]
intarsia backups
virsh domstate vm | grep paused
intarsia checkout vm@1 before.raw
cmp before.raw first.raw
intarsia checkout vm@2 after.raw
cmp after.raw second.raw
intarsia verify

# A job that is stopped or killed has failed. Only a killed one changes the state of its VMs.
echo "pre-command = 'touch /root/waiting; sleep 500'" >>$settings
for end in stop 'kill --kill-whom=main --signal=KILL'; do
  rm -f waiting
  systemctl start --no-block intarsia-backup.service
  eventually '[ -e waiting ]'
  systemctl $end intarsia-backup.service
  eventually 'systemctl is-failed intarsia-backup.service'
  if [ "$end" = stop ]; then state=good; else state=failed; fi
  intarsia backups | grep -E "^vm +[^ ]+ +$state +vm@2 "
done

apt-get purge -qq intarsia </dev/null >/dev/null
is_stopped
[ ! -e /etc/intarsia ]
[ -s /var/lib/intarsia/store ]

# Unmodified settings stay in force too.
install_deb ./old.deb
install_deb ./new.deb
systemctl start intarsia-backup.service
export INTARSIA_STORE=/var/lib/intarsia
intarsia show vm@3
intarsia nightly --dry-run | grep -E '^vm +7 daily'
apt-get purge -qq intarsia </dev/null >/dev/null

# check_services VERSION: a new installation serves the store, and its job adds that version to the day's backups.
check_services() {
  systemctl enable --now intarsia.service intarsia-backup.timer
  eventually "curl -f $url/health"
  curl -fsS -H "Authorization: Bearer $token" $url/files/base/1/base-1.raw | cmp - first.raw
  systemctl start intarsia-backup.service
  intarsia show "vm@$1"
  intarsia show "vm@$(($1 - 1))"
}

mkdir 'a place'
tar -xzf new.tar.gz -C 'a place' --strip-components=1
'a place/install.sh'
rm -r 'a place'
(PATH=/usr/local/bin:$PATH && check_services 4)
/usr/local/lib/intarsia/uninstall.sh
is_stopped
rm -r /etc/intarsia

rpm --install --nodeps new.rpm
check_services 5
rpm --erase intarsia
is_stopped
END
echo "upgrade: passed" >&2
