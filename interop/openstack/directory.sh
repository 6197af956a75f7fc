#!/bin/bash
# directory.sh DIR: Glance and Nova keep their images and instances in a live directory, boot a VM, take a snapshot and boot that.
#
# The cloud is made from the system that cloud/system.sh installed in DIR. The needs are those of guide.sh.
set -euo pipefail
here=$(cd -- "$(dirname -- "$0")" && pwd -P)

if [ -z "${CLOUD_ROOT:-}" ]; then
  program=$(realpath "${INTARSIA_COMMAND:-$here/../../intarsia}")
  "$program" --version # builds it while there is a network
  # The cloud's own files are in memory.
  work=$(mktemp -d /var/tmp/intarsia-openstack-XXXXXX)
  trap 'rm -rf --one-file-system "$work"' EXIT
  CLOUD_SERVICES='glance nova' "$here/cloud/run.sh" "${1:?usage: directory.sh DIR}" "$here/directory.sh" "$program" "$work/store" </dev/null
  exit
fi

. "$here/cloud/wait.sh"
program=$1 store=$2
log=$CLOUD_ROOT/var/log/cloud/intarsia.log

intarsia() {
  "$program" --store "$store" "$@"
}

# The services have not written to their directories yet.
mount_directory() {
  mkdir live
  intarsia mount --live --allow-other --store-after 10 --background live 2>"$log"
  mkdir live/{images,instances}
  mount --bind live/images "$CLOUD_ROOT/var/lib/glance/images"
  mount --bind live/instances "$CLOUD_ROOT/var/lib/nova/instances"
}

# kibibytes PATH...
kibibytes() {
  du -skc "$@" | tail -n 1 | cut -f 1
}

store_is_smaller_than_one_image() {
  [ "$(kibibytes "$store")" -lt "$(kibibytes guest.raw)" ]
}

# boot SERVER IMAGE MARK: the guest prints the mark on its disk, and then changes it to 'used'.
boot() {
  local instance
  instance=live/instances/$(openstack server create --flavor small --nic none --image "$2" --wait -f value -c id "$1" | xargs)
  await grep 'guest login' "$instance/console.log"
  openstack console log show "$1" >output
  grep "The disk is $3" output
  qemu-img info -U --output json "$instance/disk" | jq -e '."backing-filename" | startswith("/var/lib/nova/instances/_base/")'
}

"$here/cloud/guest.sh" guest.qcow2 'This guest runs from the live directory'
qemu-img convert -O raw guest.qcow2 guest.raw
intarsia init
mount_directory
set -x

image=$(openstack image create --disk-format raw --file guest.raw --property hw_firmware_type=uefi -f value -c id guest)
await store_is_smaller_than_one_image
first=$(kibibytes "$store")
boot vm1 guest new
snapshot=$(openstack server image create --name snapshot --wait -f value -c id vm1 | xargs)
boot vm2 snapshot used

# Glance and Nova each have a copy of both images.
copies=(live/images/{"$image","$snapshot"} live/instances/_base/*)
[ ${#copies[@]} -ge 4 ]
await store_is_smaller_than_one_image
sizes="the files take $(kibibytes live) KiB; the store takes $(kibibytes "$store") KiB, of which the first image took $first KiB"

# The client also verifies the hashes that Glance computed during the uploads.
openstack image save --file downloaded.raw guest
cmp guest.raw downloaded.raw
openstack image save --file snapshot.img snapshot
cmp guest.raw "live/instances/_base/$(printf %s "$image" | sha1sum | cut -c 1-40)"
qemu-img compare snapshot.img "live/instances/_base/$(printf %s "$snapshot" | sha1sum | cut -c 1-40)"

openstack server delete --wait vm1 vm2
openstack image delete guest snapshot
[ -z "$(find live/images live/instances -name "$image" -o -name "$snapshot" -o -name disk)" ]
intarsia -q verify
set +x
cat "$log"
echo "$sizes"
