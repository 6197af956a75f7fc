#!/bin/sh
# test.sh DIST: installs and tests the packages in DIST. upgrade.sh tests their services under systemd.
#
# The tarball is unpacked into a read-only directory with a space in its path. As root, the packages are also installed in a minimal
# Debian system without Java, which requires mmdebstrap, and the container image is run with podman.
set -eu
dist=$(cd -- "$1" && pwd -P)
stage=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-package.XXXXXX")
root=$stage/root
clean() {
  [ ! -d "$stage/podman" ] || podman rm --all --force >/dev/null || true
  umount "$root/proc" 2>/dev/null || true
  chmod -R u+w "$stage"
  rm -rf --one-file-system "$stage"
}
trap clean EXIT
trap 'exit 130' INT TERM
chmod 755 "$stage"
head -c 3000000 /dev/urandom >"$stage/disk.raw"
# Makes the JVM fail instead of ignoring an AOT cache that packing has invalidated.
require_cache=JAVA_TOOL_OPTIONS=-XX:AOTMode=on

fail() {
  echo "test: $1" >&2
  exit 1
}

as_user() {
  if [ "$(id -u)" = 0 ]; then
    setpriv --reuid=65534 --regid=65534 --clear-groups env HOME="$stage/user" "$@"
  else
    env HOME="$stage/user" "$@"
  fi
}

test_tarball() {
  mkdir "$stage/a place"
  mkdir -m 777 "$stage/user"
  tar -xzf "$1" -C "$stage/a place"
  chmod -R a-w "$stage/a place"
  intarsia=$(echo "$stage/a place"/intarsia-*/bin/intarsia)
  cd "$stage/user"
  as_user $require_cache "$intarsia" --version
  as_user "$intarsia" --store store init
  as_user "$intarsia" --store store checkin ../disk.raw disk
  as_user "$intarsia" --store store checkout disk out.raw
  cmp ../disk.raw out.raw
  as_user sh -c 'echo $$ >pid && exec "$@"' sh "$intarsia" --store store serve --socket "$stage/user/socket" >served &
  timeout 120 sh -c 'while ! grep -qs listening served; do sleep 0.2; done'
  as_user "$intarsia" --store "unix:$stage/user/socket" show disk
  kill -TERM "$(cat pid)"
  wait
  share=$(dirname "$intarsia")/../share
  gzip -t "$share/man/man1/intarsia.1.gz" "$share/man/man1/intarsia-checkin.1.gz"
  [ -s "$share/doc/intarsia/README.md" ]
  # The runtime trusts the public CAs, and none that was added to the build host.
  trusted=$("$share/../lib/intarsia/runtime/bin/keytool" -list -rfc -cacerts -storepass changeit | grep -c 'BEGIN CERTIFICATE')
  [ "$trusted" = "$(ls /usr/share/ca-certificates/mozilla | wc -l)" ] || fail "the runtime trusts $trusted CAs, not just Mozilla's"
  COLUMNS=999 "$intarsia" help --all | grep -F share/doc/intarsia/docs/README.md
  cd /
}

# Lists all files except those in /var, where the package managers keep their state.
files() { chroot "$root" find / -xdev -path /proc -prune -o -path /var -prune -o -print | sort; }

create_root() {
  [ ! -d "$root" ] || return 0
  mmdebstrap --quiet --variant=minbase --include=e2fsprogs --skip=cleanup/apt/lists bookworm "$root"
  mount -t proc proc "$root/proc"
  chroot "$root" useradd -m someone
  files >"$stage/before"
}

# check_installation PREFIX
check_installation() {
  chroot "$root" su - someone -c "$require_cache intarsia --version && intarsia demo"
  [ "$(stat -c %a "$root/etc/intarsia" "$root/etc/intarsia/nightly.toml" | xargs)" = '755 600' ]
  cmp "$root$1/lib/intarsia/nightly.toml" "$root/etc/intarsia/nightly.toml"
  [ -s "$root$1/share/cockpit/intarsia/manifest.json" ]
  chroot "$root" test -x /sbin/umount.fuse.intarsia
  for program in $(sed -n 's/^Exec[A-Za-z]*=[+-]*\([^ ]*\).*/\1/p' "$root$1"/lib/systemd/system/intarsia*.service); do
    chroot "$root" test -x "$program" || fail "a unit runs $program, which is not installed"
  done
  echo '# modified' >>"$root/etc/intarsia/nightly.toml"
}

check_removal() {
  ! files | diff "$stage/before" - | grep -E 'intarsia|^> /tmp/' || fail "these files were left behind"
}

test_deb() {
  cp "$1" "$root/var/tmp/intarsia.deb"
  recommended=$(dpkg-deb --field "$1" Recommends | tr -d ,)
  # Debian 12's QEMU cannot do without GStreamer's libraries, but needs none of its plugins.
  # shellcheck disable=SC2086
  ! chroot "$root" apt-get install --simulate --no-install-recommends /var/tmp/intarsia.deb $recommended |
    grep -E '^Inst .*(gtk|mesa|llvm|gstreamer1.0-plugins)' || fail "the package pulls in desktop libraries"
  chroot "$root" apt-get install -qq --no-install-recommends /var/tmp/intarsia.deb
  check_installation /usr
  chroot "$root" su - someone -c 'intarsia doctor' | grep -E '^ok +backend ' || fail "the dependencies lack a part of the VM"
  grep -q libvirt-qemu.d/intarsia "$root/etc/apparmor.d/local/abstractions/libvirt-qemu"
  chroot "$root" apt-get install -qq --reinstall /var/tmp/intarsia.deb
  grep -qx '# modified' "$root/etc/intarsia/nightly.toml"
  chroot "$root" apt-get purge -qq intarsia
  [ ! -e "$root/etc/apparmor.d/local/abstractions/libvirt-qemu" ]
  check_removal
}

test_installer() {
  mkdir "$root/var/tmp/a place"
  (umask 077 && tar -xzf "$1" -C "$root/var/tmp/a place" --no-same-permissions --strip-components=1)
  # The settings of an earlier installation must not be overridden by the sample's.
  : >"$root/etc/default/intarsia-backup"
  chroot "$root" "/var/tmp/a place/install.sh"
  ! grep '^[[:space:]]*[^#[:space:]]' "$root/etc/intarsia/nightly.toml" || fail "these settings override the earlier ones"
  rm "$root/etc/default/intarsia-backup" "$root/etc/intarsia/nightly.toml"
  chroot "$root" /usr/local/lib/intarsia/uninstall.sh

  chroot "$root" "/var/tmp/a place/install.sh"
  check_installation /usr/local
  chroot "$root" "/var/tmp/a place/install.sh"
  rm -r "$root/var/tmp/a place"
  chroot "$root" su - someone -c "$require_cache intarsia --version"
  chroot "$root" /usr/local/lib/intarsia/uninstall.sh
  grep -qx '# modified' "$root/etc/intarsia/nightly.toml"
  rm -r "$root/etc/intarsia"
  check_removal
}

rpm() { command rpm --root "$root" --dbpath /var/lib/rpm "$@"; }

test_rpm() {
  ! rpm -qp --provides "$1" | grep -v intarsia || fail "the RPM provides its private libraries"
  ! rpm -qp --requires "$1" | grep -F .so || fail "the RPM requires libraries that are never loaded"
  rpm -qp --queryformat '[%{FILEFLAGS:fflags} %{FILENAMES}\n]' "$1" | grep -x 'cn /etc/intarsia/nightly.toml'
  # The root has the required programs, but no RPM database that lists them.
  rpm --install --nodeps "$1"
  rpm --verify --nodeps intarsia
  check_installation /usr
  rpm --reinstall --nodeps "$1"
  grep -qx '# modified' "$root/etc/intarsia/nightly.toml"
  rpm --erase intarsia
  rm "$root/etc/intarsia/nightly.toml.rpmsave"
  rmdir "$root/etc/intarsia"
  check_removal
}

# Unlike crun, runc supports hosts with hybrid cgroups.
podman() {
  command podman --root "$stage/podman" --runroot "$stage/run" --tmpdir "$stage/tmp" --storage-driver vfs --cgroup-manager cgroupfs \
    --events-backend none --runtime runc "$@"
}

# Starts the container without a network or privileges, and waits for its server. podman's default limits may exceed the caller's.
start_container() {
  podman run --detach --name server --pull never --network none --cap-drop all --read-only \
    --ulimit nofile=1024:1024 --ulimit nproc=1024:1024 \
    --volume store:/var/lib/intarsia --volume "$stage/disk.raw:/disk.raw:ro" "$image"
  for _ in $(seq 120); do
    ! podman logs server 2>&1 | grep listening || return 0
    sleep 1
  done
  podman logs server
  fail "the container's server did not start"
}

test_image() {
  image=$(podman load --quiet --input "$1" | sed 's/.*: //')
  start_container
  [ "$(podman exec server id -u)" != 0 ]
  podman exec server env $require_cache intarsia --version
  head -c 18 /dev/urandom | base64 | podman exec --interactive server intarsia user add anna.test --password-file /dev/stdin
  token=$(podman exec server intarsia token create test --user anna.test)
  client="podman exec --env INTARSIA_TOKEN=$token --env INTARSIA_STORE=http://127.0.0.1:8470 server intarsia"
  $client checkin /disk.raw disk
  podman stop --time 120 server
  [ "$(podman inspect --format '{{.State.ExitCode}}' server)" != 137 ] || fail "the server ignored SIGTERM"
  podman rm server
  start_container
  $client checkout disk - | cmp - "$stage/disk.raw"
}

# can_test FILE PROGRAM...: whether the file was built, and root can test it with these programs.
can_test() {
  [ -e "$1" ] || return 1
  name=${1##*/}
  shift
  for program in "$@"; do
    if [ "$(id -u)" != 0 ] || ! which "$program" >/dev/null; then
      echo "test: skipping the installation of $name: it requires root and $*" >&2
      return 1
    fi
  done
  echo "test: installing $name" >&2
}

for file in "$dist"/intarsia-*.tar.gz; do
  [ ! -e "$file" ] || test_tarball "$file"
  can_test "$file" mmdebstrap || continue
  create_root
  test_installer "$file"
done
for file in "$dist"/intarsia_*.deb; do
  can_test "$file" mmdebstrap || continue
  create_root
  test_deb "$file"
done
for file in "$dist"/intarsia-*.rpm; do
  can_test "$file" mmdebstrap rpm || continue
  create_root
  test_rpm "$file"
done
for file in "$dist"/intarsia-*.oci.tar; do
  can_test "$file" podman runc || continue
  test_image "$file"
done
echo "test: passed" >&2
