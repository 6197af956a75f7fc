# Packs the tree that ./package has built; see pack.sh.

# The AOT cache is valid only for the runtime and the jars as they were built, so nothing may be stripped, repacked or redated.
%global __os_install_post %{nil}
%global debug_package %{nil}
%global source_date_epoch_from_changelog 0
%global clamp_mtime_to_source_date_epoch 0
# The build IDs would conflict with those of an installed Temurin.
%global _build_id_links none
%global _binary_payload w6.gzdio
%global _binary_filedigest_algorithm 8
%global _buildhost localhost

Name: intarsia
Version: %{intarsia_version}
Release: 1
Summary: Deduplicating library for virtual machine images
License: See /usr/share/doc/intarsia/copyright

# The private runtime must not provide libjvm.so to other packages, and never loads the X11 and ALSA libraries that it links to.
AutoReqProv: no
Requires: glibc >= %{glibc_version}
Requires: coreutils, diffutils, e2fsprogs, findutils, gawk, grep, sed, util-linux
# The VM that opens images. Each flavor of the kernel provides kernel-uname-r, so a host keeps its own; Suggests decides for others.
Requires: iproute, kernel-uname-r, kmod, python3, qemu-kvm-core
Suggests: kernel-core
# RHEL has it only in EPEL.
Recommends: busybox
Requires(post): coreutils, grep, sed
Requires(preun): coreutils, grep, sed
Recommends: ca-certificates, fuse3, openssh-clients, openssl
Suggests: cockpit, libvirt-client, qemu-img, rclone
%ifarch aarch64
Suggests: edk2-aarch64
%else
Suggests: edk2-ovmf
%endif

%description
Intarsia stores shared data only once, lets you browse the files in every
version, and reproduces each disk bit for bit.

%install
mkdir -p '%{buildroot}'
cp -a '%{tree}' '%{buildroot}/usr'
mv '%{buildroot}/usr/share/zsh/vendor-completions' '%{buildroot}/usr/share/zsh/site-functions'
install -D -m 600 '%{tree}/lib/intarsia/nightly.toml' '%{buildroot}/etc/intarsia/nightly.toml'
mkdir '%{buildroot}/usr/sbin'
ln -s ../lib/intarsia/umount.sh '%{buildroot}/usr/sbin/umount.fuse.intarsia'

%post
if [ "$1" = 1 ]; then /usr/lib/intarsia/setup.sh install || :; fi

%preun
if [ "$1" = 0 ]; then
  /usr/lib/intarsia/setup.sh may-remove || exit 1
  /usr/lib/intarsia/setup.sh remove || :
fi

# After an upgrade, this runs when the old files are gone.
%postun
if [ "$1" != 0 ]; then
  /usr/lib/intarsia/setup.sh upgrade || :
elif [ -d /run/systemd/system ]; then
  systemctl daemon-reload || :
fi

%files
%defattr(-,root,root,-)
%dir /etc/intarsia
%config(noreplace) /etc/intarsia/nightly.toml
/usr/bin/intarsia
/usr/lib/intarsia
/usr/lib/systemd/system/intarsia*
/usr/sbin/umount.fuse.intarsia
/usr/share/bash-completion/completions/intarsia
%dir /usr/share/cockpit
/usr/share/cockpit/intarsia
/usr/share/zsh/site-functions/_intarsia
%doc /usr/share/doc/intarsia
%doc /usr/share/man/man1/intarsia*
