#!/bin/bash
# Patches images with Postfix, PostgreSQL and OpenSSH, whose scripts edit their own configuration and accounts.
# None may have a conflict or lose a setting, whether it was edited, derived, or checked in with its changes.
#
#   interop/services/patch.sh DISK
#
# DISK is build 1 of builders/vmdb2.sh. Needs root, loop devices, FUSE, jq and a Debian mirror.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
. "$here/../builders/program.sh"
work=$(mktemp -d /var/tmp/intarsia-services-XXXXXX)
trap 'rm -rf --one-file-system "$work"' EXIT
export INTARSIA_STORE=$work/store
eval "$(apt-config shell proxy Acquire::http::Proxy)"
[ -z "${proxy:-}" ] || export http_proxy=$proxy
"$here/../teams/pending.sh" "$1" "$work/disk.raw"
cd "$work"
exec </dev/null

settings() {
  for file in postfix/main.cf aliases ssh/ssh{,d}_config postgresql/15/main/{postgresql,pg_hba}.conf \
    postgresql-common/createcluster.conf logrotate.d/postgresql-common passwd; do
    intarsia cat "$1:/etc/$file"
  done
}

mkdir advisories
cat >advisories/1.json <<END
{"id": "TEST-1", "modified": "$(date -u +%FT%TZ)", "affected": [{"package": {"ecosystem": "Debian:12", "name": "absent"}}]}
END
intarsia -q init
intarsia -q checkin disk.raw edited
rm disk.raw
intarsia -q edit edited --grow 3G --chroot -- sh -c "$(<"$here/install.sh")"
intarsia -q remove edited --keep-last 1
intarsia -q edit edited --as derived --chroot -- sh -c 'postconf -e relayhost=mail.example.org; echo MaxAuthTries 3 >>/etc/ssh/sshd_config'
intarsia -q checkout derived disk.raw
intarsia -q checkin disk.raw built

for image in edited derived built; do
  settings $image >$image.settings
done
intarsia patch edited derived built --advisories advisories --no-boot
for image in edited derived built; do
  intarsia show $image --attempt latest --json >attempt
  jq -e '.result == "released" and (["openssh-server", "postfix", "postgresql-15", "postgresql-common"] - [.evidence.packages[].name] == [])' attempt
  # Postfix's script adds a missing service to this file, of which no checksum or earlier version exists.
  [ $image = derived ] || jq -e '.evidence.scriptChanges | any(. == "/etc/postfix/master.cf")' attempt
  settings $image | diff $image.settings -
  echo "ok: $image"
done
