#!/bin/sh
# Hardens the base image. Runs in the image.
set -eu
export DEBIAN_FRONTEND=noninteractive
touch /etc/cloud/cloud-init.disabled
echo 'APT::Install-Recommends "false";' >/etc/apt/apt.conf.d/90recommends
apt-get -qq update
apt-get -qq -o Dir::Etc::SourceParts=/dev/null install apt-utils ca-certificates etckeeper libcap2-bin >/dev/null
systemctl --quiet mask etckeeper.timer

# An emulated guest installs slowly and has no network, so the only source is a selection of Debian's updates in the image.
mkdir -p /srv/updates/partial
apt-get -qq --download-only -o Dir::Cache::Archives=/srv/updates install \
  ca-certificates libpam-modules libpam-pwquality libpam-runtime linux-headers-cloud-amd64 linux-image-cloud-amd64 mount passwd
(cd /srv/updates && apt-ftparchive packages . >Packages)
mv /etc/apt/sources.list /srv/debian.list
rm /etc/apt/sources.list.d/security.list
echo 'deb [trusted=yes] file:/srv/updates ./' >/etc/apt/sources.list
apt-get -qq update

# The kernel's headers and the private CA will be installed through these mounts.
mkdir -p /data/src /data/certificates
cat >>/etc/fstab <<END
/data/src /usr/src none bind 0 0
/data/certificates /usr/local/share/ca-certificates none bind 0 0
tmpfs /tmp tmpfs nodev,nosuid,noexec 0 0
END
for name in company app; do
  openssl req -x509 -newkey ed25519 -noenc -keyout /dev/null -subj "/CN=$name" -out "/srv/$name.crt"
done

printf 'PermitRootLogin no\nPasswordAuthentication no\n' >/etc/ssh/sshd_config.d/10-hardening.conf
dpkg-statoverride --update --add root root 755 /bin/umount
echo 'level 1' >/etc/policy.conf
chattr +i /etc/policy.conf
etckeeper commit 'Harden the system' >/dev/null
