#!/bin/bash
# Builds a base image three times, and makes the same changes to each build.
#
#   interop/builders/prepare.sh DIR mkosi|vmdb2 [BUILD...]
#
# Keeps what DIR already has. DIR/BUILDER.store gets these images:
#
#   base@N    build N, as recipe.sh describes it
#   edited-N  derived from it with edit
#   booted-1  derived from build 1 in a VM that ran cloud-init and grew its disk
set -eu
here=$(dirname "$(readlink -f "$0")")
. "$here/program.sh"
cd "$1"
builder=$2
shift 2
[ $# -gt 0 ] || set -- 1 2 3
case $builder in
mkosi) script=$here/mkosi.sh ;;
vmdb2) script=$here/vmdb2.sh ;;
*) echo "unknown builder '$builder'; use mkosi or vmdb2" >&2 && exit 2 ;;
esac
export INTARSIA_STORE=$PWD/$builder.store

has() { intarsia show "$1" >/dev/null 2>&1; }

# The VMs have no network, so the base's apt downloads the package for them.
download_package() {
  eval "$(apt-config shell proxy Acquire::http::Proxy)"
  [ -z "${proxy:-}" ] || export http_proxy=$proxy
  intarsia -q edit base@1 --as download --chroot -- sh -c 'cd /tmp && apt-get -qq update && apt-get -qq download vnstat && mv ./*.deb /vnstat.deb'
  intarsia -q extract download:/vnstat.deb --to-file vnstat.deb
}

derive_in_vm() {
  intarsia -q discard vm 2>/dev/null || true
  intarsia -q clone base@1 vm
  boot live/vm --disk 3GiB -- "$(<"$here/changes.sh")" <vnstat.deb
  intarsia -q commit vm booted-1
  intarsia -q discard vm
}

if [ ! -d tools ]; then
  rm -rf --one-file-system tools.part
  "$here/tools.sh" tools.part
  mv tools.part tools
fi
[ -d "$INTARSIA_STORE" ] || intarsia -q init
for build; do
  [ -e "$builder-$build.raw" ] || "$script" tools "$build" "$builder-$build.raw"
  has "base@$build" || intarsia -q checkin "$builder-$build.raw" base
  [ -e vnstat.deb ] || download_package
  has "edited-$build" || intarsia -q edit "base@$build" --as "edited-$build" -m changes --chroot -- sh -c "$(<"$here/changes.sh")" <vnstat.deb
  [ "$build" != 1 ] || has booted-1 || derive_in_vm
done
