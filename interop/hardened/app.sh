#!/bin/sh
# Derives the application's image: Java with its own CA, a PAM profile and a DKMS driver. Runs in the image.
set -eu
export DEBIAN_FRONTEND=noninteractive
apt-get -qq -o Dir::Etc::SourceList=/srv/debian.list update
apt-get -qq -o Dir::Etc::SourceList=/srv/debian.list install \
  acpi-call-dkms libpam-krb5 linux-headers-cloud-amd64 openjdk-17-jre-headless >/dev/null
apt-get clean
apt-get -qq update
keytool -importcert -cacerts -storepass changeit -noprompt -alias app -file /srv/app.crt
echo acpi_call >>/etc/modules
useradd --system app
echo 'ClientAliveInterval 300' >>/etc/ssh/sshd_config
echo 'port 8443' >/etc/app.conf
chattr +i /etc/app.conf
etckeeper commit 'Install the application' >/dev/null

# files.sh hashes only the files that are newer than this list.
find / -xdev -type f -exec md5sum {} + >/run/old.md5
mv /run/old.md5 /srv/old.md5
