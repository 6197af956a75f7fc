# What the JUnit tests need from the machine; sourced by check and full/run.sh.

# Arguments of need_packages: the reference tools of ./check --quick, and those that the other tests add.
quick_packages='maven:mvn e2fsprogs:mke2fs e2fsprogs:debugfs xfsprogs:mkfs.xfs qemu-utils:qemu-img fdisk:sfdisk util-linux:losetup
  mount:mount dosfstools:mkfs.fat mtools:mcopy exfatprogs:mkfs.exfat exfat-fuse:mount.exfat-fuse xorriso:xorriso genisoimage:genisoimage
  ntfs-3g:mkntfs attr:setfattr btrfs-progs:mkfs.btrfs squashfs-tools:mksquashfs reiserfsprogs:reiserfsck gzip:gzip bzip2:bzip2 xz-utils:xz
  openssl:openssl zstd:zstd sqlite3:sqlite3 lvm2:lvm udftools:mkudffs acl:setfacl rsync:rsync patch:patch git:git gpg:gpg
  gpg-agent:gpg-agent rpm:rpmlua db5.3-util:db5.3_load libnbd-bin:nbdcopy python3-glanceclient:glance clamav:clamscan curl:curl
  libc-l10n:/usr/share/locale/de/LC_MESSAGES/libc.mo skopeo:skopeo qemu-block-extra:/usr/share/doc/qemu-block-extra'
complete_packages='postgresql:pg_ctlcluster nbdkit:nbdkit python3-libnbd:nbdsh chromium:chromium chromium-driver:chromedriver
  grub-common:grub-mkconfig udev:udevadm libvirt-daemon:libvirtd libvirt-daemon-driver-qemu:virt-qemu-run libvirt-clients:virsh
  qemu-system-x86:qemu-system-x86_64 ovmf:/usr/share/OVMF openssh-client:ssh policycoreutils:setfiles'

# Whether loop devices and FUSE are available.
can_mount() {
  probe=$(mktemp -d)
  truncate -s 1M "$probe/image"
  mke2fs -q -F "$probe/image" && mount -o ro,loop "$probe/image" "$probe" && umount "$probe" && [ -c /dev/fuse ] && mounts=1 || mounts=
  rm -r "$probe"
  [ -n "$mounts" ]
}

# Debian's clamav depends on an updater that downloads signatures. The tests bring their own, so tie updates to a nonexistent interface.
disable_clamav_updates() {
  [ "$(id -u)" = 0 ] && [ ! -e /usr/bin/freshclam ] && command -v debconf-set-selections >/dev/null || return 0
  printf 'clamav-freshclam clamav-freshclam/%s\n' 'autoupdate_freshclam select ifup.d' 'internet_interface string no-interface' |
    debconf-set-selections
}

set_test_environment() {
  # Tests compare the modes of the files that they create.
  umask 022
  # Debian's default PATH has the file system tools only for root.
  export PATH="$PATH:/usr/sbin:/sbin"
  # The JVM treats file names as UTF-8 only in a UTF-8 locale.
  export LC_ALL=C.UTF-8
  # Each module loads Error Prone anew, so the optimizing JIT compiler would cost more CPU time than it saves.
  export MAVEN_OPTS="${MAVEN_OPTS:--XX:+UseSerialGC -Xms1g -XX:+UseTransparentHugePages -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=256m -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote}"
}

# Whether /dev/shm has 4 GiB free and may hold native libraries. In a container, it is often small or mounted noexec.
has_tmpfs() {
  [ -w /dev/shm ] && [ "$(df -Pk /dev/shm | awk 'NR == 2 { print $4 }')" -ge $((4 << 20)) ] && ! grep -q ' /dev/shm .*noexec' /proc/mounts
}

# Tests that create and sync many small files are cheaper in memory. Sets tmpfs_option to the JVM option for that, if it is possible.
use_tmpfs() {
  tmpfs_option=
  has_tmpfs || return 0
  tmpfs=$(mktemp -d /dev/shm/intarsia.XXXXXX)
  trap 'rm -rf "$tmpfs"' EXIT
  chmod 1777 "$tmpfs"
  tmpfs_option=-Djava.io.tmpdir=$tmpfs
}
