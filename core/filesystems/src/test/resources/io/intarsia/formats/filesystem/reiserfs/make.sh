#!/bin/bash
# Makes the fixtures of this directory again: Linux 6.1 writes and lists them in a VM, as guest.py says.
# Linux 6.13 dropped ReiserFS, so this needs Debian 12, with qemu-system-x86, reiserfsprogs, busybox-static, cpio and python3.
# It takes a few minutes without KVM.
set -euo pipefail
here=$(dirname "$(readlink -f "$0")")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

apt-get -q download "$(apt-cache depends linux-image-amd64 | awk '/Depends:/ {print $2}')"
modules="virtio virtio_ring virtio_pci_legacy_dev virtio_pci_modern_dev virtio_pci virtio_blk loop reiserfs"
mkdir -p root/{bin,dev,proc,mnt,tmp,out}
dpkg-deb --fsys-tarfile linux-image-*.deb | tar -x --wildcards './boot/vmlinuz*' $(printf '*/%s.ko ' $modules)
find lib -name '*.ko' -exec cp {} root \;

python=/usr/lib/$(readlink /usr/bin/python3)
programs="/usr/bin/python3 /usr/sbin/mkreiserfs $(echo "$python"/lib-dynload/_{ctypes,hashlib}.*)"
tar -chP $programs $(ldd $programs | grep -o '/lib[^ ]* (' | tr -d '(' | sort -u) \
  "$python"/{*.py,__pycache__,encodings,collections,ctypes,re} | tar -x -C root
cp /bin/busybox root/bin
cp "$here/guest.py" root
cat >root/init <<END
#!/bin/busybox sh
/bin/busybox --install -s /bin
export PATH=/bin:/usr/bin:/usr/sbin
mount -t proc proc /proc; mount -t devtmpfs dev /dev
for module in $modules; do insmod /\$module.ko; done
cd /out && python3 -u /guest.py && tar -cf /dev/vda . && sync
poweroff -f
END
chmod +x root/init
(cd root; find . | cpio -o -H newc --quiet) >initramfs

truncate -s 512M out.tar
qemu-system-x86_64 -m 1536 -nographic -no-reboot -nic none -kernel boot/vmlinuz-* -initrd initramfs \
  -append 'console=ttyS0 loglevel=5 oops=panic panic=-1' -drive file=out.tar,format=raw,if=virtio </dev/null
mkdir out
tar -xf out.tar -C out
xz out/*
cp out/* "$here"
