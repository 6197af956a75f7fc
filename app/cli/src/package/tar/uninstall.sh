#!/bin/sh
# uninstall.sh: stops the services and removes what install.sh installed. Stores and settings remain.
set -eu
prefix=/usr/local
app=$prefix/lib/intarsia
fail() {
  echo "intarsia: $1" >&2
  exit 1
}
[ $# = 0 ] || fail "uninstall.sh takes no arguments"
[ "$(id -u)" = 0 ] || fail "uninstalling requires root; use sudo"
[ -e $app/setup.sh ] || fail "Intarsia is not installed in $prefix"

# A package that was installed later takes over the services and the AppArmor rule.
if [ ! -e /usr/lib/intarsia/start.sh ]; then
  $app/setup.sh remove
  rm -f /etc/apparmor.d/abstractions/libvirt-qemu.d/intarsia /sbin/umount.fuse.intarsia
fi
cd $prefix
rm -f bin/intarsia lib/systemd/system/intarsia.service lib/systemd/system/intarsia-store.service lib/systemd/system/intarsia-node.service \
  lib/systemd/system/intarsia-backup.service lib/systemd/system/intarsia-backup.timer lib/systemd/system/intarsia-backup-cleanup.service \
  lib/systemd/system/intarsia-patch.service lib/systemd/system/intarsia-patch.timer \
  share/man/man1/intarsia*.1.gz share/bash-completion/completions/intarsia share/zsh/site-functions/_intarsia
rm -rf lib/intarsia share/doc/intarsia share/cockpit/intarsia
[ ! -d /run/systemd/system ] || systemctl daemon-reload
echo "Removed Intarsia from $prefix. Your stores and the settings in /etc/intarsia remain."
