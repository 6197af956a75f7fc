#!/usr/bin/env bash
# hosts.sh DISK.raw small|large: stores a disk of benchmarks/server-disk.sh as a smaller or a larger host would.
#   small  In a control group with 512 MB, the backup succeeds, restores exactly, and says that it has no file listing.
#   large  With 64 simulated processors, the check-in has at least 16 workers. The host needs 8 GB of memory.
# Needs root and a running libvirtd.
set -euo pipefail
intarsia=${INTARSIA_COMMAND:-$(cd -- "$(dirname -- "$0")/../.." && pwd -P)/intarsia}
disk=$(realpath -- "$1")
work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-many-files.XXXXXX")
vm=many-files-$$ cgroup=''
export INTARSIA_STORE=$work/store LIBVIRT_DEFAULT_URI=qemu:///system
trap 'virsh -q destroy $vm &>/dev/null || true; rm -rf "$work"; [ -z "$cgroup" ] || rmdir "$cgroup"' EXIT
chmod 755 "$work"
cd "$work"

fail() {
  echo "${0##*/}: $*" >&2
  exit 1
}

create_cgroup() {
  local limit=memory.max
  cgroup=/sys/fs/cgroup/$vm
  [ ! -d /sys/fs/cgroup/memory ] || cgroup=/sys/fs/cgroup/memory$(sed -n 's/^[0-9]*:memory://p' /proc/self/cgroup)/$vm limit=memory.limit_in_bytes
  mkdir "$cgroup"
  echo 512M >"$cgroup/$limit"
}

limited() (
  echo $BASHPID >"$cgroup/cgroup.procs"
  exec "$intarsia" "$@"
)

small_host() {
  create_cgroup
  qemu-img create -q -f qcow2 -b "$disk" -F raw vm.qcow2
  virsh -q create --paused /dev/stdin <<END
<domain type='qemu'><name>$vm</name><memory unit='MiB'>64</memory><os><type>hvm</type></os><devices>
<disk type='file' device='disk'><driver name='qemu' type='qcow2'/><source file='$work/vm.qcow2'/><target dev='vda' bus='virtio'/></disk>
</devices></domain>
END
  for command in "backup $vm" "backup $vm" backups; do
    # shellcheck disable=SC2086
    limited $command 2>&1 | tee output
    grep -q 'no file listing' output || fail "$command does not say that the backup has no file listing"
  done
  limited checkout $vm restored.raw
  qemu-img compare -f raw -F raw restored.raw "$disk"
}

large_host() {
  local checkin workers most=0
  JAVA_TOOL_OPTIONS=-XX:ActiveProcessorCount=64 "$intarsia" checkin "$disk" server &
  checkin=$!
  while kill -0 $checkin 2>/dev/null; do
    workers=$(cat /proc/$checkin/task/*/comm 2>/dev/null | grep -c '^check-in-' || true)
    most=$((workers > most ? workers : most))
    sleep 1
  done
  wait $checkin
  echo "the check-in had up to $most workers"
  ((most >= 16)) || fail 'expected at least 16 workers'
  "$intarsia" ls server:/var/mail >/dev/null
}

"$intarsia" -q init
"$2_host"
