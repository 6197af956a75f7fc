# What the JUnit tests need from the machine; sourced by the scripts behind ./check, in the root of the source tree.

# packages PATTERN: prints the tiers of packages.txt that match, as arguments of need_packages.
packages() {
  awk -v tiers="^($1)\$" '$1 ~ tiers { for (i = 3; i <= NF; i++) print $2 ":" $i }' build/packages.txt
}
quick_packages=$(packages quick)
tiers="quick|all|$(uname -m)"
grep -qsE 'CODENAME=(bullseye|bookworm|jammy)' /etc/os-release || tiers="$tiers|qemu8"
grep -qsE 'CODENAME=(bullseye|bookworm|jammy|noble)' /etc/os-release || tiers="$tiers|split"
all_packages=$(packages "$tiers")

# Whether this process can use loop devices and FUSE.
can_mount() {
  probe=$(mktemp -d)
  truncate -s 1M "$probe/image"
  mke2fs -q -F "$probe/image" && mount -o ro,loop "$probe/image" "$probe" 2>/dev/null && umount "$probe" && [ -c /dev/fuse ] && mounts=1 || mounts=
  rm -r "$probe"
  [ -n "$mounts" ]
}

# Debian's clamav depends on an updater that downloads signatures. The tests bring their own, so tie updates to a nonexistent interface.
disable_clamav_updates() {
  [ "$(id -u)" = 0 ] && [ ! -e /usr/bin/freshclam ] && command -v debconf-set-selections >/dev/null || return 0
  printf 'clamav-freshclam clamav-freshclam/%s\n' 'autoupdate_freshclam select ifup.d' 'internet_interface string no-interface' |
    debconf-set-selections
}
