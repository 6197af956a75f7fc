#!/bin/sh
# setup.sh install|upgrade|may-remove|remove: adapts the host to the program. The packages and the tarball's installer run it
# after they have installed their files, and before they remove them. It never enables a service or touches a store.
set -eu
app=$(dirname -- "$0")
root=${DPKG_ROOT:-}
settings=$root/etc/intarsia/nightly.toml
rules=$root/etc/apparmor.d
local_rules=$rules/local/abstractions/libvirt-qemu

has_systemd() { [ -z "$root" ] && [ -d /run/systemd/system ]; }

# In /proc/net/unix, the state 03 means connected.
node_has_clients() {
  has_systemd && systemctl -q is-active intarsia-node.service && grep -q ' 03  *[0-9]* /run/intarsia-nbd\.sock$' /proc/net/unix
}

# A VM without a reconnect delay would get I/O errors.
restart_idle_node() {
  if node_has_clients; then
    echo "intarsia: VMs are using the node, so it still runs the previous release; see 'Restarting a node' in docs/guides/nodes.md" >&2
  else
    systemctl --no-block try-restart intarsia-node.service
  fi
}

require_idle_node() {
  node_has_clients || return 0
  echo "intarsia: VMs are using the disks of intarsia-node.service; shut them down before you remove Intarsia" >&2
  exit 1
}

# Only a new installation gets the sample's settings. Anywhere else they could remove backups that the host's earlier
# settings keep, so they are commented out. The file may come to hold secrets.
create_settings() {
  [ ! -e "$settings" ] && [ ! -L "$settings" ] || return 0
  [ -d "${settings%/*}" ] || install -d -m 755 "${settings%/*}"
  install -m 600 "$app/nightly.toml" "$settings.new"
  if [ "$1" = upgrade ] || [ -e "$root/etc/default/intarsia-backup" ]; then
    sed -i 's/^[[:space:]]*[^#[:space:]]/#&/' "$settings.new"
  fi
  mv "$settings.new" "$settings"
}

# Older libvirt packages ignore libvirt-qemu.d, and read only their local file, which is not a conffile.
# libvirt compiles a VM's profile when the VM starts, so nothing needs to be reloaded.
include_apparmor_rule() {
  [ -e "$rules/abstractions/libvirt-qemu.d/intarsia" ] || return 0
  ! grep -qs 'include.*<abstractions/libvirt-qemu\.d>' "$rules/abstractions/libvirt-qemu" || return 0
  line='#include if exists <abstractions/libvirt-qemu.d/intarsia>'
  mkdir -p "${local_rules%/*}"
  [ ! -s "$local_rules" ] || [ -z "$(tail -c 1 "$local_rules")" ] || echo >>"$local_rules"
  grep -qsxF "$line" "$local_rules" || echo "$line" >>"$local_rules"
}

exclude_apparmor_rule() {
  [ -f "$local_rules" ] || return 0
  sed -i '\|<abstractions/libvirt-qemu\.d/intarsia>|d' "$local_rules"
  [ -s "$local_rules" ] || [ -e "$rules/abstractions/libvirt-qemu" ] || rm "$local_rules"
}

case $1 in
install | upgrade)
  create_settings "$1"
  include_apparmor_rule
  if has_systemd; then
    systemctl daemon-reload
    # The service finishes requests in progress first.
    [ "$1" = install ] || systemctl --no-block try-restart intarsia.service
    [ "$1" = install ] || restart_idle_node
  fi
  ;;
may-remove) require_idle_node ;;
remove)
  require_idle_node
  if has_systemd; then
    systemctl disable --now intarsia-backup.timer intarsia-patch.timer intarsia.service intarsia-node.service
    # The tasks of the Cockpit page need the program to release their VMs.
    systemctl stop intarsia-backup.service intarsia-patch.service 'intarsia-task-*.service'
    systemctl reset-failed intarsia-backup.service intarsia-patch.service 2>/dev/null || true
  fi
  exclude_apparmor_rule
  rm -f "$root/run/intarsia-mounts/lock" "$root/var/lib/systemd/timers/stamp-intarsia-backup.timer" \
    "$root/var/lib/systemd/timers/stamp-intarsia-patch.timer"
  # It is not empty while images are mounted.
  [ ! -d "$root/run/intarsia-mounts" ] || rmdir --ignore-fail-on-non-empty "$root/run/intarsia-mounts"
  ;;
esac
