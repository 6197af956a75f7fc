#!/bin/sh
# The base's changes after the application's image was derived. Runs in the base, and in the guest that updates itself.
set -eu
export DEBIAN_FRONTEND=noninteractive
apt-get -qq update
apt-get -qq install libpam-pwquality >/dev/null
sed -i 's/pam_pwquality\.so.*/& minlen=14/; s/pam_unix\.so.*/& remember=5/' /etc/pam.d/common-password

cp /srv/company.crt /usr/local/share/ca-certificates/
sed -i 's|^mozilla/ISRG_Root_X2|!&|' /etc/ca-certificates.conf
update-ca-certificates >/dev/null

useradd --system auditor
install -d -o auditor -g auditor -m 750 /srv/audit
sed -i 's/^#MaxAuthTries .*/MaxAuthTries 4/' /etc/ssh/sshd_config
echo 'AllowGroups sudo root' >>/etc/ssh/sshd_config.d/10-hardening.conf
echo 'blacklist dccp' >/etc/modprobe.d/hardening.conf

chattr -i /etc/policy.conf
echo 'level 2' >/etc/policy.conf
chattr +i /etc/policy.conf /etc/modprobe.d/hardening.conf
etckeeper commit 'Tighten the policy' >/dev/null
