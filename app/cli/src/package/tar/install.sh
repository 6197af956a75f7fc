#!/bin/sh
# install.sh: installs or upgrades Intarsia and its systemd units in /usr/local. Run it as root.
#
# The program is copied, because the service cannot see home directories, and root must not run files that users can change.
set -eu
prefix=/usr/local
app=$prefix/lib/intarsia
fail() {
  echo "intarsia: $1" >&2
  exit 1
}
[ $# = 0 ] || fail "install.sh takes no arguments; to uninstall, run $app/uninstall.sh"
[ "$(id -u)" = 0 ] || fail "installing in $prefix requires root; use sudo"
[ ! -e /usr/lib/intarsia/start.sh ] || fail "Intarsia is already installed in /usr; upgrade or remove that package instead"
CDPATH='' cd -- "$(dirname -- "$(readlink -f -- "$0")")"
[ ! lib/intarsia -ef $app ] || fail "cannot install from $prefix itself; unpack the archive in another directory"
umask 022
[ -e $app ] && step=upgrade || step=install

# The AOT cache is valid only for jars with their original timestamps. Owners and SELinux labels are not preserved.
copy() { cp -RP --preserve=timestamps --remove-destination "$@"; }

# An installed program keeps working until the new one is complete.
mkdir -p $prefix/bin $prefix/lib/systemd/system $prefix/share/doc $prefix/share/man/man1 \
  $prefix/share/bash-completion/completions $prefix/share/zsh/site-functions
rm -rf $app.new $app.old $prefix/share/doc/intarsia $prefix/share/cockpit/intarsia $prefix/share/man/man1/intarsia*.1.gz
copy lib/intarsia $app.new
copy share/doc/intarsia $prefix/share/doc/
chmod -R u+w,a+rX $app.new $prefix/share/doc/intarsia # the archive may have been unpacked with a strict umask
[ $step = install ] || mv $app $app.old
mv $app.new $app
rm -rf $app.old
install -m 755 bin/intarsia $prefix/bin/
install -m 644 share/man/man1/* $prefix/share/man/man1/
install -m 644 share/bash-completion/completions/intarsia $prefix/share/bash-completion/completions/
install -m 644 share/zsh/vendor-completions/_intarsia $prefix/share/zsh/site-functions/
install -D -m 644 -t $prefix/share/cockpit/intarsia share/cockpit/intarsia/*
for unit in lib/systemd/system/*; do
  sed "s|/usr/lib/intarsia/|$app/|" "$unit" >"$prefix/$unit"
done
# umount(8) looks for helpers only in /sbin.
[ ! -w /sbin ] || ln -sf $app/umount.sh /sbin/umount.fuse.intarsia
[ ! -d /etc/apparmor.d ] || install -D -m 644 $app/apparmor /etc/apparmor.d/abstractions/libvirt-qemu.d/intarsia
! command -v restorecon >/dev/null || restorecon -R $app $prefix/bin/intarsia $prefix/lib/systemd
$app/setup.sh $step

cat <<END
Installed Intarsia in $prefix. You can now delete the unpacked directory.
  server:          systemctl enable --now intarsia
  nightly backup:  systemctl enable --now intarsia-backup.timer
  cluster node:    systemctl enable --now intarsia-node
  uninstall:       $app/uninstall.sh
END
