#!/bin/bash
# guest.sh FILE ISSUE: writes a compressed qcow2 disk that boots only with UEFI, prints ISSUE and a login prompt on its serial console, and halts.
#
# It has this host's apt, and version 1 of the package 'demo'. The directory 'mirror' beside FILE gets version 2, for port 8099.
# The boot loader marks the disk, so that a snapshot has a change of its own. It prints that mark and the package's version too.
set -eu
here=$(cd -- "$(dirname -- "$0")" && pwd -P)
disk=$(realpath "$1")
mirror=$(dirname "$disk")/mirror
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

# package NAME VERSION
package() {
  rm -rf package
  mkdir -p package/{DEBIAN,opt}
  echo "$1 $2 is installed" >"package/opt/$1"
  printf '%s\n' "Package: $1" "Version: $2" "Architecture: $(dpkg --print-architecture)" 'Maintainer: x' 'Description: x' >package/DEBIAN/control
  dpkg-deb --build package "$1.deb" >/dev/null
}

. "$here/../../src/test/resources/dpkg-system.sh"
http=/usr/lib/apt/methods/http
ldd $http | grep -o '/[^ ]* ' | xargs cp -L --parents -t system $http
mkdir -p system/{boot,srv,var/log/apt,etc/apt/sources.list.d} esp/EFI/BOOT "$mirror"
echo "$2" >system/etc/issue
printf '%s\n' ID=debian VERSION_ID=12 >system/etc/os-release
echo 'LABEL=root / ext4 defaults 0 0' >system/etc/fstab
echo 'deb [trusted=yes] http://127.0.0.1:8099/ /' >system/etc/apt/sources.list
package dpkg 1 # shows the native architecture
package demo 1
dpkg --root="$PWD/system" --log=/dev/null --install dpkg.deb demo.deb >/dev/null
package demo 2
cp demo.deb "$mirror"
printf '%s\n' "$(<package/DEBIAN/control)" 'Filename: demo.deb' "Size: $(stat -c %s demo.deb)" \
  "SHA256: $(sha256sum <demo.deb | cut -c 1-64)" >"$mirror/Packages"

# Nova must see a running VM, and GRUB would wait in a busy loop.
echo '.globl start; start: cli; hlt; jmp start' | as --64 -o halt.o
ld -m i386pep --subsystem 10 --entry start --strip-all -o system/boot/halt.efi halt.o
grub-editenv system/srv/mark set mark=new
cat >grub.cfg <<'END'
search.fs_label root root
load_env -f /srv/mark
echo "The disk is $mark"
set mark=used
save_env -f /srv/mark mark
cat /opt/demo
cat /etc/issue
echo "guest login: "
chainloader /boot/halt.efi
boot
END
grub-mkimage -O x86_64-efi -p /boot -c grub.cfg -o esp/EFI/BOOT/BOOTX64.EFI part_gpt ext2 search_label cat chain echo loadenv

truncate -s 72M disk.raw
printf '%s\n' 'label: gpt' 1MiB,4MiB,U 5MiB,64MiB,L | sfdisk -q disk.raw
mformat -i disk.raw@@1M -T 8192 ::
mcopy -i disk.raw@@1M -s esp/EFI ::
mke2fs -q -F -t ext4 -b 4096 -L root -d system -E offset=$((5 << 20)) disk.raw 64M
qemu-img convert -c -O qcow2 disk.raw "$disk"
