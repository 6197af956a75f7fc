#!/bin/sh
# What an administrator does instead of 'patch'.
set -eu
export DEBIAN_FRONTEND=noninteractive
apt-get -qq -o Dpkg::Options::=--force-confold -o Dpkg::Options::=--force-unsafe-io dist-upgrade
# After an update of ca-certificates, Java's trust store still has the old CAs.
update-ca-certificates --fresh >/dev/null
dpkg-trigger --no-await update-ca-certificates-java-fresh
dpkg --triggers-only --pending
old=$(uname -r)
apt-get -qq purge "linux-image-$old" "linux-headers-$old" "linux-headers-${old%-cloud-amd64}-common"
