#!/bin/bash
# Copies a disk with Debian 12's latest point release, and adds the security repository, whose updates are then pending.
#
#   interop/teams/pending.sh DISK COPY
#
# DISK is build 1 of builders/vmdb2.sh. With '-o Dir::Etc::SourceParts=/dev/null', apt still installs the old versions.
set -eu
build=2
. "$(dirname "$(readlink -f "$0")")/../builders/recipe.sh"
export PATH=$PATH:/usr/sbin:/sbin
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
umask 022
grep security <<<"$sources" >"$work/sources"
apt_settings >"$work/settings"
cp --sparse=always "$1" "$2"
debugfs -w -f - "$2?offset=$((1 << 20))" >/dev/null 2>&1 <<END
cd /etc/apt/sources.list.d
write $work/sources security.list
cd /etc/apt/apt.conf.d
write $work/settings 90mirror
END
