#!/bin/sh
# Turns a new system into a cloud image. The builders run this script inside the system.
set -eu
rm -f /etc/ssh/ssh_host_* /etc/apt/apt.conf.d/99mmdebstrap
printf '[Match]\nName=e*\n[Network]\nDHCP=yes\nLinkLocalAddressing=no\nIPv6AcceptRA=no\n' >/etc/systemd/network/80-dhcp.network
systemctl --quiet enable systemd-networkd
# Timers would change files at random moments.
systemctl --quiet mask apt-daily.timer apt-daily-upgrade.timer dpkg-db-backup.timer
cat >/etc/cloud/cloud.cfg.d/90-image.cfg <<'END'
datasource_list: [NoCloud, None]
network: {config: disabled}
ssh_genkeytypes: [ed25519]
apt: {preserve_sources_list: true}
locale: "false"
END
# This service would wait for answers on the console.
systemctl --quiet mask systemd-firstboot.service
# An emulated guest on a busy host can exceed the default timeouts.
mkdir -p /etc/systemd/system.conf.d
printf '[Manager]\nDefaultTimeoutStartSec=900\nDefaultDeviceTimeoutSec=900\n' >/etc/systemd/system.conf.d/timeouts.conf
