#!/bin/sh
# Installs and hardens Postfix, PostgreSQL and OpenSSH in one edit. Runs in the image.
set -eu
export DEBIAN_FRONTEND=noninteractive
apt-mark hold linux-image-cloud-amd64
apt-get -qq update
apt-get -qq -o Dir::Etc::SourceParts=/dev/null --no-install-recommends install postfix postgresql >/dev/null
apt-get clean

# Their scripts must run even if Debian has no update for them.
sed -Ei '/^Package: (postfix|postgresql-(15|common)|openssh-server)$/,/^$/s/^Version: .*/&~/' /var/lib/dpkg/status

postconf -e inet_interfaces=loopback-only disable_vrfy_command=yes
postconf -MX relay/unix
echo 'root: admin@example.org' >>/etc/aliases
newaliases
sed -i '1i # Managed by Ansible. Do not edit.' /etc/ssh/sshd_config
sed -i 's/^X11Forwarding yes/X11Forwarding no/; /^AcceptEnv/d' /etc/ssh/sshd_config
echo '    HashKnownHosts no' >>/etc/ssh/ssh_config
pg_conftool 15 main set log_connections on
sed -i '/^host *replication/d' /etc/postgresql/15/main/pg_hba.conf
echo 'create_main_cluster = false' >>/etc/postgresql-common/createcluster.conf
sed -i 's/rotate 10/rotate 30/' /etc/logrotate.d/postgresql-common
