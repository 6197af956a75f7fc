#!/bin/bash
# Changes the base of a hardened family, and patches the family. Separately, boots the old child, and repeats the base's
# changes and runs apt in it. Both guests must then have the same files.
#
#   interop/hardened/compare.sh DIR
#
# DIR has the images of prepare.sh, and is not changed. Needs root, loop devices and FUSE.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
. "$here/../builders/program.sh"
work=$(mktemp -d /var/tmp/intarsia-hardened-XXXXXX)
trap 'rm -rf --one-file-system "$work"' EXIT
export INTARSIA_STORE=$work/store LC_ALL=C
cp -a "$1/store" "$INTARSIA_STORE"
cd "$work"
exec </dev/null

# files_after VERSION COMMANDS: boots the version, runs the commands, and prints the guest's files.
files_after() {
  boot "$1" --rm -- "bash -ec $(printf %q "$2") </dev/null >&2 && bash" <"$here/files.sh" | sort
}
without_known_differences() { grep -avEf <(sed -n 's,^/.*,^&(\t|$),p' "$here/differences.txt") "$1"; }

mkdir advisories
cat >advisories/1.json <<END
{"id": "TEST-1", "modified": "$(date -u +%FT%TZ)", "affected": [{"package": {"ecosystem": "Debian:12", "name": "absent"}}]}
END
intarsia -q edit base --chroot -- sh -c "$(<"$here/changes.sh")"
intarsia patch --derived-from base --advisories advisories --no-boot
files_after app 'systemctl is-system-running --wait; grep acpi_call /proc/modules' >patched
if intarsia ls app@1:/boot | grep -qF "$(sed -n 's|^/boot/\(vmlinuz-.*\)\t-.*|\1|p' patched)"; then
  echo 'the kernel was not updated; Debian may have had no update since its point release' >&2
  exit 1
fi

files_after app@1 "$(cat "$here/changes.sh" "$here/upgrade.sh" "$here/permissions.sh")" >updated
diff -a -U0 <(without_known_differences updated) <(without_known_differences patched)
echo "ok: the patched guest and the one that updated itself agree on $(cut -f1 patched | uniq | wc -l) paths"
