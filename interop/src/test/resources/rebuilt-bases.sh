# Builds small bases from scratch, each build with its own identifiers; sourced by RebuiltBaseTest.
# The directory 'system' has the programs. Those that generate boot files are mocks, which record their inputs.
# shellcheck shell=sh disable=SC2016

put() { # FILE LINE...
  mkdir -p "$(dirname "$1")"
  file=$1
  shift
  printf '%s\n' "$@" >"$file"
}

program() { # NAME LINE...
  name=$1
  shift
  put "usr/sbin/$name" '#!/bin/sh -e' "$@"
  chmod +x "usr/sbin/$name"
}

# Enters a new tree for a build. Odd and even builds create their accounts in a different order.
begin() { # BUILD
  n=$1
  root=aaaaaaaa-0000-4000-8000-00000000000$n part=bbbbbbbb-0000-4000-8000-00000000000$n
  swap=cccccccc-0000-4000-8000-00000000000$n extra=dddddddd-0000-4000-8000-00000000000$n
  serial=EEEE-000$n machine=ffffffffffffffffffffffffffff000$n
  mail=$((100 + n % 2)) log=$((101 - n % 2))
  rm -rf tree
  cp -a system tree
  cd tree || exit
  put etc/hostname "build-$n"
  put etc/hosts '127.0.0.1 localhost' "127.0.1.1 build-$n.example build-$n"
  put etc/machine-id "$machine"
  put etc/passwd root:x:0:0::/root:/bin/sh "mail:x:$mail:$mail::/:/bin/false" "log:x:$log:$log::/:/bin/false"
  put etc/group root:x:0: "mail:x:$mail:" "log:x:$log:"
  put etc/shadow "root:\$y\$salt$n:2000$n::::::" "mail:!:2000$n::::::"
  put etc/ssl/private/ssl-cert-snakeoil.key "key $n"
  put var/mail/queue empty
  chown -R $mail:$mail var/mail
  setfacl -m u:$log:r var/mail/queue
}

# Adds a kernel with GRUB and initramfs-tools. An initramfs names the machine that generated it.
debian() { # RELEASE ARGUMENTS
  put etc/fstab "# created at 12:00:0$n" "PARTUUID=$part / ext4 defaults 0 1" \
    "UUID=$serial /boot/efi vfat umask=0077 0 1" "UUID=$swap none swap sw 0 0"
  put etc/initramfs-tools/conf.d/resume "RESUME=UUID=$swap"
  put etc/default/grub "GRUB_CMDLINE_LINUX=\"resume=UUID=$swap $2\""
  put boot/efi/EFI/debian/grub.cfg "search.fs_uuid $root root" 'configfile ($root)/boot/grub/grub.cfg'
  put boot/grub/i386-pc/normal.mod 2.06
  put boot/grub/i386-pc/core.img "core $n"
  put usr/lib/grub/i386-pc/normal.mod 2.06
  put "boot/vmlinuz-$1" kernel
  program update-initramfs 'cat /etc/hostname /etc/initramfs-tools/conf.d/* >/boot/initrd.img-$3'
  program grub-probe 'sed -n "s, / .*,,p" /proc/mounts | tail -n 1'
  program grub-install 'test -b $3' 'cp /usr/lib/grub/i386-pc/* /boot/grub/i386-pc' 'echo installed >/boot/grub/i386-pc/core.img'
  program grub-mkconfig '. /etc/default/grub' 'for kernel in /boot/vmlinuz-*; do :; done' \
    'printf "%s\n" "### BEGIN /etc/grub.d/10_linux ###" "menuentry Linux {" \
       "linux $kernel root=$(sed -n "s, / .*,,p" /etc/fstab) $GRUB_CMDLINE_LINUX" \
       "initrd /boot/initrd.img-${kernel#*-}" "}" >$2'
  inside "update-initramfs -c -k $1; grub-mkconfig -o /boot/grub/grub.cfg"
}

# Replaces GRUB with systemd-boot, whose files no program in the image maintains.
systemd_boot() { # RELEASE ARGUMENTS
  debian "$@"
  rm -r boot/grub usr/sbin/grub-* usr/lib/grub boot/efi/EFI
  put boot/efi/EFI/systemd/systemd-bootx64.efi loader
  put "boot/efi/$machine/$1/linux" kernel
  cp "boot/initrd.img-$1" "boot/efi/$machine/$1/initrd"
  put "boot/efi/loader/entries/$machine-$1.conf" "options root=PARTUUID=$part $2" \
    "linux /$machine/$1/linux" "initrd /$machine/$1/initrd"
}

# Adds the layout of Anaconda, and a kernel package whose scriptlet creates its boot loader entry.
fedora() { # RELEASE ARGUMENTS
  options="root=/dev/mapper/vg--$n-root rd.lvm.lv=vg-$n/root resume=UUID=$swap $2"
  put etc/fstab "/dev/mapper/vg--$n-root / ext4 defaults 0 0" "LABEL=extra-$n /boot ext4 defaults 0 0" \
    "UUID=$serial /boot/efi vfat umask=0077 0 2" "UUID=$swap none swap defaults 0 0"
  put etc/default/grub "GRUB_CMDLINE_LINUX=\"$options\""
  put "etc/lvm/backup/vg-$n" metadata
  put boot/efi/EFI/fedora/grub.cfg "search --fs-uuid --set=dev $extra" 'configfile ($dev)/grub2/grub.cfg'
  put boot/grub2/grub.cfg "search --fs-uuid --set=root $extra" blscfg
  put "boot/initramfs-0-rescue-$machine.img" "rescue $n"
  mkdir -p boot/loader/entries
  program lvm :
  program dracut 'cat /etc/hostname >$4'
  put ../spec 'Name: kernel-core' "Version: $1" 'Release: 1' 'Summary: test' 'License: none' 'BuildArch: noarch' \
    'AutoReqProv: no' 'Provides: installonlypkg(kernel)' %description %install 'mkdir -p %{buildroot}/boot' \
    "echo kernel >%{buildroot}/boot/vmlinuz-$1" '%posttrans -p <lua>' "os.execute('/usr/sbin/add-kernel $1')" \
    %files "/boot/vmlinuz-$1" "%ghost %attr(600,root,root) /boot/initramfs-$1.img"
  program add-kernel 'dracut - - - /boot/initramfs-$1.img' \
    'printf "%s\n" "linux /vmlinuz-$1" "initrd /initramfs-$1.img" "options $(cat /proc/cmdline)" \
       >/boot/loader/entries/$(cat /etc/machine-id)-$1.conf'
  HOME=$PWD/.. rpmbuild --quiet -bb -D "_topdir $PWD/../rpm" -D "_rpmdir $PWD/run" -D '__os_install_post %nil' ../spec
  put proc/cmdline "$options"
  inside 'rpm -i /run/noarch/*.rpm; rm -r /run/noarch /proc/cmdline'
}

inside() {
  chroot . /bin/sh -ec "export PATH=/usr/sbin:/usr/bin; $1"
}

ext4() { # DIRECTORY UUID LABEL OFFSET_MIB SIZE_MIB
  mke2fs -q -F -t ext4 -b 4096 -U "$2" -L "$3" -d "$1" -E "offset=$(($4 << 20)),nodiscard" disk.raw "$5M"
}

# Creates a volume group without the device mapper. Its volume starts 1 MiB into the partition.
volume_group() (
  device=$(losetup -f --show -o 16M --sizelimit 210M disk.raw)
  trap 'losetup -d $device' EXIT
  config="devices { use_devicesfile=0 filter=[\"a|^$device\$|\",\"r|.*|\"] } backup { backup=0 archive=0 }"
  lvm vgcreate -q --driverloaded n --config "$config" "vg-$n" "$device"
  lvm lvcreate -q --driverloaded n --config "$config" -an -Zn -Wn -n root -L 200M "vg-$n"
)

# Packs the tree into disk.raw. It has an EFI system partition if the tree has /boot/efi, and swap if fstab does.
finish() { # [DIRECTORY_OF_EXTRA_PARTITION [lvm]]
  cd .. || exit
  rm -f disk.raw volume
  truncate -s 230M disk.raw
  {
    echo 'label: gpt'
    test ! -d tree/boot/efi || echo 'start=1MiB, size=4MiB, type=U'
    ! grep -q swap tree/etc/fstab || echo 'start=5MiB, size=1MiB, type=S'
    test -z "${1-}" || echo 'start=6MiB, size=10MiB'
    echo "start=16MiB, size=210MiB, uuid=$part"
  } | sfdisk -q --no-reread --no-tell-kernel disk.raw
  if test -d tree/boot/efi; then
    mkfs.vfat -C -i "EEEE000$n" volume 4096
    mcopy -s -i volume tree/boot/efi/* ::
    dd if=volume of=disk.raw bs=1M seek=1 conv=notrunc status=none
    rm -r volume tree/boot/efi/*
  fi
  truncate -s 1M volume
  mkswap -q -U "$swap" volume
  dd if=volume of=disk.raw bs=1M seek=5 conv=notrunc status=none
  if test -n "${1-}"; then
    ext4 "tree$1" "$extra" "extra-$n" 6 10
    rm -r "tree$1"/*
  fi
  offset=16
  test -z "${2-}" || { volume_group && offset=17; }
  ext4 tree "$root" "root-$n" $offset 200
}
