#!/bin/bash
# run.sh DIR COMMAND...: starts a new cloud from the system that system.sh installed in DIR, and runs a command of this host beside it.
#
# The cloud has Keystone, Glance, Placement, Nova with emulated QEMU, and Cinder. VMs have no network.
# CLOUD_SERVICES may name only some of glance, nova and cinder.
# It runs in private namespaces with only a loopback device, named 'controller', and ends with the command. DIR/root is not changed.
# The services' logs remain in DIR/logs.
#
# The command starts in a directory that the cloud shares, with a certificate that it trusts: server.pem and server.key.
# It gets the program 'openstack', the administrator's credentials, and the cloud's root directory in CLOUD_ROOT.
set -euo pipefail
here=$(cd -- "$(dirname -- "$0")" && pwd -P)
system=$(realpath "$1")
[ $$ = 1 ] || exec unshare --mount --net --pid --ipc --uts --fork --kill-child --mount-proc "$0" "$@"
work=$system/run
root=$work/root
read -ra services <<<"${CLOUD_SERVICES:-glance nova cinder}"

mount_system() {
  mount --mkdir -t tmpfs -o mode=755 cloud "$work"
  mkdir -p "$work"/{changes,overlay,home,bin} "$system/logs"
  mount --mkdir -t overlay -o "lowerdir=$system/root,upperdir=$work/changes,workdir=$work/overlay" system "$root"
  mount -t proc proc "$root/proc"
  mount -t sysfs -o ro sys "$root/sys"
  mount -t tmpfs -o mode=755 run "$root/run"
  mount -t tmpfs shm "$root/dev/shm"
  mount -t devpts -o newinstance,ptmxmode=666 pts "$root/dev/pts"
  mount --mkdir --bind "$system/logs" "$root/var/log/cloud"
  mount --mkdir --bind "$work/home" "$root$work/home"
  cp -r "$here" "$root/opt/cloud"
  tr -d - </proc/sys/kernel/random/uuid >"$root/etc/machine-id"
}

set_up_network() {
  ip link set lo up
  hostname controller
  echo '127.0.0.1 localhost controller' >"$root/etc/hosts"
  : >"$root/etc/resolv.conf"
  mount --bind "$root/etc/hosts" /etc/hosts
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=controller -addext subjectAltName=DNS:controller \
    -keyout server.key -out server.pem 2>/dev/null
  cp server.pem "$root/etc/ssl/certs/ca-certificates.crt"
}

umask 022
mount_system
cd "$work/home"
set_up_network
cat >"$work/bin/openstack" <<'END'
#!/bin/sh
exec chroot "$CLOUD_ROOT" env -C "$HOME" /usr/bin/openstack "$@"
END
chmod +x "$work/bin/openstack"

# The caller's proxies and OpenStack credentials must not apply.
environment=(
  "PATH=$work/bin:/usr/sbin:/usr/bin" "HOME=$PWD" LC_ALL=C.UTF-8 PYTHONWARNINGS=ignore "CLOUD_ROOT=$root"
  OS_AUTH_URL=http://controller:5000/v3 OS_{USERNAME,PROJECT_NAME}"=admin" OS_PASSWORD=test OS_{USER,PROJECT}_DOMAIN_ID"=default"
  "OS_CACERT=$PWD/server.pem"
)
echo "starting the cloud; its logs are in $system/logs"
env -i "${environment[@]}" HOME=/root chroot "$root" /opt/cloud/start.sh "${services[@]}" >"$system/logs/start.log" 2>&1 ||
  { tail -n 30 "$system/logs/start.log" >&2 && exit 1; }
env -i "${environment[@]}" ${JAVA_HOME:+"JAVA_HOME=$JAVA_HOME"} "${@:2}"
