#!/bin/bash
# Runs a command as root on the Debian 13 of system.sh, booted in QEMU with a security module enforcing. The guest has no network,
# and its writes are discarded. Without KVM, booting takes a few minutes.
#
#   interop/hosts/confined.sh DIR apparmor|selinux|kvm COMMAND...
#
# As with namespaces.sh, the command starts in /opt/tests and finds the program in its PATH.
# 'kvm' boots a system of kvm-system.sh, with AppArmor and /dev/kvm. It uses nested KVM if it can, and otherwise emulates AMD-V.
#
#   KERNEL_ARGUMENTS  are added to the kernel's command line
#   SNAPSHOT=off      keeps the writes
#   TIME_LIMIT        in seconds
set -eu
here=$(dirname "$(readlink -f "$0")")
system=$(readlink -f "$1")
module=$2
shift 2
work=$(mktemp -d "$system/run.XXXXXX")
trap 'rm -rf "$work"' EXIT
cd "$work"
export PATH=$PATH:/usr/sbin:/sbin

qemu=(qemu-system-x86_64 -cpu 'max,la57=off')
case $module in
kvm)
  module=apparmor
  mkdir opt
  cp -a "$here" opt/tests
  # udev would load the module only after libvirt has started its VMs.
  KERNEL_ARGUMENTS+=' modules_load=kvm_amd,kvm_intel'
  KERNEL_ARGUMENTS+=' kvm.halt_poll_ns=0 init_on_alloc=0 norandmaps nowatchdog loglevel=5' # for speed
  prepare='udevadm wait --timeout 300 /dev/kvm'
  # The system's own QEMU, so that the emulation of AMD-V does not depend on this host's version.
  usr=$system/root/usr
  qemu=(env GLIBC_TUNABLES=glibc.malloc.hugetlb=1 "QEMU_MODULE_DIR=$usr/lib/x86_64-linux-gnu/qemu"
    "$usr/lib/x86_64-linux-gnu/ld-linux-x86-64.so.2" --library-path "$usr/lib/x86_64-linux-gnu"
    "$usr/bin/qemu-system-x86_64" -L "$usr/share/qemu" -L "$usr/share/seabios")
  if [ -w /dev/kvm ] && grep -qsx '[Y1]' /sys/module/kvm_{amd,intel}/parameters/nested; then
    qemu+=(-accel kvm -cpu host -smp 2)
  else
    # These features are slower to emulate than the code that does without them.
    qemu+=(-accel 'tcg,tb-size=1536' -cpu "max$(printf ',%s=off' la57 avx avx2 fma f16c vaes erms fsrm smap pku mpx)")
    # The emulation of AMD-V can miss a timer interrupt, which stalls the host until another device interrupts it. This one does so each second.
    qemu+=(-device 'virtio-balloon-pci,guest-stats-polling-interval=1')
  fi
  ;;
apparmor)
  "$here/install.sh" opt
  # This is the rule that the package installs.
  prepare='install -D -m 644 /opt/apparmor /etc/apparmor.d/abstractions/libvirt-qemu.d/intarsia'
  ;;
selinux)
  "$here/install.sh" opt
  # Debian's policy, unlike Red Hat's, denies executable memory to a JVM, and mount namespaces to libvirt.
  # shellcheck disable=SC2016
  prepare='[ "$(getenforce)" = Enforcing ] && setsebool allow_execmem=1 virt_use_execmem=1 &&
    echo "namespaces = []" >>/etc/libvirt/qemu.conf && systemctl restart libvirtd'
  ;;
esac
cat >opt/command <<END
until [ -e /dev/virtio-ports/stdio ] && [ -e /dev/virtio-ports/status ]; do sleep 1; done
exec <>/dev/virtio-ports/stdio >&0 2>&1
export PATH=/opt/bin:\$PATH LC_ALL=C.UTF-8
cd /opt/tests
{ $prepare && virsh -c qemu:///system capabilities | grep -F '<model>$module</model>' >/dev/null && $(printf '%q ' "$@"); } 2>&1 | cat
echo \${PIPESTATUS[0]} >/dev/virtio-ports/status
END
find opt -exec setfattr -h -n security.selinux -v system_u:object_r:bin_t:s0 {} +
mke2fs -q -t ext4 -d opt opt.raw 2G >/dev/null
rm -r opt

arguments="root=/dev/vda rw console=ttyS0 panic=1 mitigations=off security=$module enforcing=1 systemd.mount-extra=/dev/vdb:/opt:ext4:ro"
# At the end of its input, QEMU disconnects the port, and the guest's writes to it block.
[ -t 0 ] || { mkfifo input && exec <>input; }
TMPDIR=$work timeout --foreground -k 10 "${TIME_LIMIT:-10800}" "${qemu[@]}" -nodefaults -display none -no-reboot -machine q35 -m 3G -nic none \
  -kernel "$system"/root/boot/vmlinuz-* -initrd "$system/root/boot/initrd" -serial file:console.log \
  -append "$arguments ${KERNEL_ARGUMENTS:-}" \
  -drive "file=$system/root.raw,format=raw,if=virtio,snapshot=${SNAPSHOT:-on}" -drive file=opt.raw,format=raw,if=virtio \
  -device virtio-rng-pci -device virtio-serial-pci \
  -chardev stdio,id=stdio,signal=on -device virtserialport,chardev=stdio,name=stdio \
  -chardev file,id=status,path=status -device virtserialport,chardev=status,name=status || rm -f status
[ -s status ] || {
  tail -n 30 console.log >&2
  echo "confined.sh: the guest timed out, or stopped before the command had finished" >&2
  exit 1
}
exit "$(<status)"
