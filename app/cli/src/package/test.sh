#!/bin/sh
# test.sh DIST: installs and tests the packages in DIST.
#
# The archive is unpacked into a read-only directory with a space in its path. The Debian package is installed in a minimal Debian system
# of the host's release, without Java, and then purged; this requires root and debootstrap.
set -eu
dist=$(cd -- "$1" && pwd -P)
stage=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-package.XXXXXX")
clean() {
  umount "$stage/debian/proc" 2>/dev/null || true
  chmod -R u+w "$stage"
  rm -rf "$stage"
}
trap clean EXIT
trap 'exit 130' INT TERM

as_user() {
  if [ "$(id -u)" = 0 ]; then
    setpriv --reuid=65534 --regid=65534 --clear-groups env HOME="$stage/user" "$@"
  else
    HOME=$stage/user "$@"
  fi
}

echo "test: the archive" >&2
mkdir "$stage/a place" "$stage/user"
chmod 755 "$stage"
chmod 777 "$stage/user"
tar -xzf "$dist"/intarsia-*.tar.gz -C "$stage/a place"
chmod -R a-w "$stage/a place"
intarsia=$(echo "$stage/a place"/intarsia-*/bin/intarsia)
head -c 3000000 /dev/urandom >"$stage/disk.raw"
cd "$stage/user"
as_user "$intarsia" --version
as_user "$intarsia" checkin ../disk.raw disk
as_user "$intarsia" checkout disk out.raw
cmp ../disk.raw out.raw
as_user "$intarsia" serve --socket "$stage/user/socket" >served &
timeout 30 sh -c 'while ! grep -q listening served; do sleep 0.1; done'
as_user "$intarsia" --store "unix:$stage/user/socket" show disk
kill -TERM "$(pgrep -f "serve --socket $stage/user/socket")"
wait
share=$(dirname "$intarsia")/../share
gzip -t "$share/man/man1/intarsia.1.gz" "$share/man/man1/intarsia-checkin.1.gz"
[ -s "$share/doc/intarsia/README.md" ]
COLUMNS=999 "$intarsia" help | grep -F share/doc/intarsia/docs/README.md

if [ "$(id -u)" != 0 ] || ! command -v debootstrap >/dev/null; then
  echo "test: skipping the Debian package: it requires root and debootstrap" >&2
  exit 0
fi
echo "test: the Debian package" >&2
debian=$stage/debian
. /etc/os-release
debootstrap --variant=minbase "${VERSION_CODENAME:-bookworm}" "$debian" >"$stage/debootstrap.log" || {
  tail "$stage/debootstrap.log" >&2
  exit 1
}
mount -t proc proc "$debian/proc"
# Lists all files except those in /var, where apt keeps its state.
files() { chroot "$debian" find / -xdev -path /proc -prune -o -path /var -prune -o -print | sort; }
files >"$stage/before"
cp "$dist"/intarsia_*.deb "$debian/var/tmp/"
chroot "$debian" sh -c 'apt-get install -y --no-install-recommends /var/tmp/intarsia_*.deb'
[ "$(stat -c %a "$debian/etc/default/intarsia-backup")" = 600 ]
grep -q libvirt-qemu.d/intarsia "$debian/etc/apparmor.d/local/abstractions/libvirt-qemu"
chroot "$debian" useradd -m someone
chroot "$debian" su - someone -c 'intarsia demo'
chroot "$debian" userdel -r someone
chroot "$debian" apt-get purge -y intarsia
[ ! -e "$debian/etc/apparmor.d/local/abstractions/libvirt-qemu" ]
files | diff "$stage/before" - | grep -E 'intarsia|^> /tmp/' && exit 1
echo "test: passed" >&2
