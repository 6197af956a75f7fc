#!/bin/bash
# Tests 'intarsia rebase' on RPM systems. The guest is made of Debian's files, with its rpm and package managers, and
# without dpkg's database. Needs root.
#
# usage: rpm-rebase.sh [dnf] [zypper]      $TREE keeps the guest's files between runs
#        rpm-rebase.sh dnf5                takes them from Debian unstable
#        rpm-rebase.sh yum                 $TREE must have yum 3 and its versionlock plugin, which Debian lacks
set -euo pipefail
root=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
program=${INTARSIA_COMMAND:-$root/intarsia}
work=$(mktemp -d)
trap '! mountpoint -q "$work/m" || umount -R "$work/m"; rm -rf --one-file-system "$work"' EXIT
cd "$work"
mkdir m rpms
tree=${TREE:-$work/tree}
export HOME=$work INTARSIA_STORE=$work/store GNUPGHOME=$work/gpg
[ $# != 0 ] || set -- dnf zypper

failed=0
fail() { echo "rpm-rebase.sh: $front_end: $*" >&2; failed=1; }
is() { [ "$2" = "$3" ] && echo "ok: $front_end: $1" || fail "$1: expected '$2', got '$3'"; } # CLAIM EXPECTED ACTUAL
says() { grep -q -- "$1" output || fail "expected '$1' in: $(cat output)"; }
i() { "$program" -q "$@" >/dev/null; }
rebase() { # STATUS ARGUMENT...
  local status=0
  "$program" rebase "${@:2}" >output 2>&1 || status=$?
  [ $status = "$1" ] || { fail "rebase ${*:2}: status $status: $(cat output)"; exit 1; }
}
inside() { # DISK COMMANDS
  mount -o loop "$1" m
  mount -t tmpfs tmpfs m/run
  cp rpms/* m/run
  chroot m sh -ec "cd /run; $2" 2>errors || { cat errors >&2; failed=1; }
  umount -R m
}
words() { inside result "$1" | xargs; }
packages() { words "rpm -qa --qf '%{name}-%{version}\n' | grep -v ^gpg-pubkey | LC_ALL=C sort"; }

# build NAME VERSION [TAGS [COMMANDS [SECTIONS]]]: a package with a data file and a configuration file.
# SECTIONS continues the list of files.
build() {
  cat >spec <<END
Name: $1
Version: $2
Release: 1
Summary: test
License: none
BuildArch: noarch
AutoReqProv: no
${3-}
%description
%install
cd %{buildroot}
mkdir -p etc usr/share/$1-$2
echo "default $2" >etc/$1.conf
seq 100$2 >usr/share/$1-$2/data
${4-}
%files
/usr/share/$1-$2
$([ "$1" = kernel ] || echo "%config(noreplace) /etc/$1.conf")
${5-}
END
  rpmbuild --quiet -bb -D "_topdir $work/build" -D "_binary_payload ${payload:-w19.zstdio}" -D '__os_install_post %nil' \
    -D '_unpackaged_files_terminate_build 0' spec >output 2>&1 || { cat output >&2; exit 2; }
  mv build/RPMS/noarch/* rpms
}
lua() { printf '%%%s -p <lua>\n%s\n' "$1" "$2"; }
append() { echo "local f = io.open('$1', 'a'); f:write($2); f:close()"; }

bootstrap() {
  # The host's proxy, and whether it accepts a mirror's snapshot: the Release file of unstable expires after a week.
  apt-config dump | grep -E '^Acquire::(http|Check-Valid-Until)' >apt.conf || true
  mmdebstrap --quiet --variant=essential --aptopt="$PWD/apt.conf" --dpkgopt=force-unsafe-io \
    --dpkgopt='path-exclude=/usr/share/'{doc,man,locale}'/*' "$@" "$tree"
}
if [ ! -d "$tree" ]; then
  if [ "$*" = dnf5 ]; then
    bootstrap --include=dnf5,rpm unstable
  else
    # Debian declares a conflict between dnf's plugins and zypper, so versionlock is only unpacked.
    apt-get -qq -o APT::Sandbox::User=root download dnf-plugins-core
    bootstrap --include=dnf,rpm,zypper,python3-dateutil,python3-dbus,python3-distro "$(. /etc/os-release && echo "$VERSION_CODENAME")"
    dpkg-deb --fsys-tarfile dnf-plugins-core_*.deb | tar -x -C "$tree" --keep-directory-symlink
  fi
  rm -rf "$tree"/{var/lib/dpkg,etc/apt,etc/debian_version,usr/bin/dpkg*}
  mkdir -p "$tree/etc/rpm"
  echo '%_dbpath /var/lib/rpm' >"$tree/etc/rpm/macros"
fi

for v in 1 2; do
  build lib $v 'Provides: /bin/sh' '' "$(lua post "$(append /etc/lib.log "'post $v\\n'")")"
  payload=w6.gzdio build locked $v
  payload=w6.bzdio build shared $v
  payload=w2.xzdio build linked $v 'Epoch: 3' "mkdir opt; echo $v >opt/a; ln opt/a opt/z; echo >opt/m; ln -s a opt/link; touch opt/ghost" \
    $'/opt/a\n/opt/z\n/opt/m\n/opt/link\n%ghost /opt/ghost'
  payload=w0.ufdio build altered $v '' "mkdir srv; for f in patched gone private strict; do echo \$f $v >srv/\$f; done" \
    $'/srv/patched\n/srv/gone\n/srv/private\n%config /srv/strict\n'$'%posttrans\ncat /srv/patched >>/srv/seen'
  build needy $v "Requires: lib = $v"
done
for v in 1 2; do
  build reverted $v '' "mkdir srv; echo $v >srv/reverted" /srv/reverted
  build behind $v '' 'echo default >etc/behind.conf'
done
build rebuilt 1 'Vendor: B' 'mkdir srv; echo B | tee srv/rebuilt >srv/only-B' $'/srv/rebuilt\n/srv/only-B'
mv rpms/rebuilt-1-* rpms/other-vendor.rpm
build rebuilt 1 'Vendor: A' 'mkdir srv; echo A | tee srv/rebuilt >srv/only-A' $'/srv/rebuilt\n/srv/only-A'
for v in 0 0.5 1 2; do
  build kernel $v $'Provides: installonlypkg(kernel)\nProvides: multiversion(kernel)' \
    "mkdir -p boot usr/lib/modules/$v.x; echo $v >usr/lib/modules/$v.x/vmlinuz; touch boot/vmlinuz-$v.x boot/initramfs-$v.x.img" \
    "/usr/lib/modules/$v.x
%ghost /boot/vmlinuz-$v.x
%ghost /boot/initramfs-$v.x.img
%posttrans
kernel-install add $v.x
%preun
kernel-install remove $v.x"
done
# Behaves like Fedora's kernel-install with its plugins for GRUB and dracut. Like them, it hides errors.
cat >rpms/kernel-install <<'END'
#!/bin/sh
id=$(grep -xE '[0-9a-f]{32}' /etc/machine-id) || exit 0
entry=/boot/loader/entries/$id-$2.conf
if [ "$1" = add ]; then
  hostonly=yes
  for each in /etc/dracut.conf.d/*.conf; do [ ! -f "$each" ] || . "$each"; done
  cp /usr/lib/modules/$2/vmlinuz /boot/vmlinuz-$2
  [ -e /etc/break-dracut ] || echo "$(cat /etc/hostname) hostonly=$hostonly" >/boot/initramfs-$2.img
  printf '%s\n' "linux /boot/vmlinuz-$2" "initrd /boot/initramfs-$2.img" "options ${options:-$(cat /proc/cmdline)}" >$entry
else
  rm -f $entry /boot/vmlinuz-$2 /boot/initramfs-$2.img
fi
exit 0
END
printf '%s system_u:object_r:%s:s0\n' '/.*' default_t '/etc(/.*)?' etc_t '/boot(/.*)?' boot_t '/usr(/.*)?' usr_t \
  /etc/resolv.conf net_conf_t >rpms/file_contexts
builder=11111111111111111111111111111111
for name in old needed former unwanted; do build $name 1; done
build new 1 '' 'mkdir dev sys' $'%dir /dev\n%dir %attr(555,root,root) /sys'
build renamed 1 'Obsoletes: former < 2'
build app 1 'Requires: lib, /usr/share/needed-1/data'
for scriptlet in pre post posttrans; do
  build $scriptlet 1 '' '' "%$scriptlet"$'\n'"test ! -e /etc/break-$scriptlet"
done
mkdir -m 700 gpg
gpg -q --batch --passphrase '' --quick-generate-key vendor@example.org rsa2048 sign never 2>/dev/null
gpg -a --export >rpms/key
rpmsign -D '_gpg_name vendor@example.org' -D "__gpg $(command -v gpg)" --addsign rpms/{lib,needy}-2-* >/dev/null 2>&1
gpgconf --kill gpg-agent
mkdir own
cp rpms/needy-2-* own
createrepo_c -q own
tar -cf rpms/own.tar own

truncate -s 600M empty
mke2fs -q -t ext4 -d "$tree" empty
for front_end; do
  like=fedora repositories=/etc/yum.repos.d
  case $front_end in
    dnf) lock='echo "locked-0:1-1.*" >/etc/dnf/plugins/versionlock.list; echo exclude=unwanted >>/etc/dnf/dnf.conf' ;;
    dnf5) lock='dnf5 -q --releasever=9 versionlock add locked >&2; echo exclude=unwanted >>/etc/dnf/dnf.conf' ;;
    yum) lock='echo "0:locked-1-1.*" >/etc/yum/pluginconf.d/versionlock.list; echo exclude=unwanted >>/etc/yum.conf' ;;
    zypper)
      like=suse repositories=/etc/zypp/repos.d
      lock='printf "type: package\nmatch_type: glob\nsolvable_name: %s\n\n" locked unwanted >/etc/zypp/locks'
      ;;
  esac
  base=$front_end-base
  cp empty one
  # SUSE keeps the database in /usr.
  [ "$front_end" != zypper ] || inside one 'mkdir -p /usr/lib/sysimage/rpm; rm -rf /var/lib/rpm; ln -s ../../usr/lib/sysimage/rpm /var/lib/rpm
    printf "[main]\nmultiversion = provides:multiversion(kernel)\n" >/etc/zypp/zypp.conf'
  inside one "printf 'ID=example\nID_LIKE=$like\nVERSION_ID=9\n' >/usr/lib/os-release; echo base >/etc/hostname
    mkdir -p /boot/loader/entries /etc/dracut.conf.d /etc/selinux/example/contexts/files
    install kernel-install /usr/bin; echo $builder >/etc/machine-id; echo >/etc/resolv.conf
    printf 'SELINUX=enforcing\nSELINUXTYPE=example\n' >/etc/selinux/config; cp file_contexts /etc/selinux/example/contexts/files
    export options='root=LABEL=guest ro'
    rpm -i kernel-0-* \$(for each in lib locked shared linked altered kernel old needed former; do echo \$each-1-*; done)"
  cp one two
  inside two 'export options="root=LABEL=guest ro base"
    rpm --import key; rpm -U lib-2-* locked-2-* shared-2-* linked-2-* altered-2-* new-1-* renamed-1-* unwanted-1-* pre-1-* post-1-* posttrans-1-*
    rpm -i kernel-2-*; rpm -e old needed kernel-0
    echo patched in the base >/srv/patched; rm /srv/gone; chmod 600 /srv/private; echo base >/opt/ghost
    for each in /etc/shared.conf /etc/altered.conf /srv/strict; do echo base >$each; done'
  i checkin one $base
  i checkin two $base
  derive() { cp one image; inside image "$2"; i checkin image "$front_end-$1" --derived-from $base@1; image=$front_end-$1; }

  derive web "rpm -i app-1-*; $lock; : >/etc/machine-id; rm /etc/linked.conf; ln -sfn z /opt/link; chmod 600 /opt/a
    for each in /etc/hostname /etc/lib.conf /etc/old.conf /etc/shared.conf /opt/m /srv/strict; do echo web >\$each; done
    sed -i 's/^options .*/& web/' /boot/loader/entries/*"
  rebase 1 "$image" --onto $base --dry-run
  says 'lib 1-1 -> 2-1'
  grep '^    [a-z]' output >planned
  rebase 1 "$image" --onto $base
  is 'the dry run shows the same changes' "$(cat planned)" "$(grep '^    [a-z]' output)"
  is 'files conflict if both sides edited them, or a package replaced them' '/etc/shared.conf /opt/link /opt/m /srv/strict' "$(grep -o '^    /[^ ]*' output | xargs)"
  says 'kept back these packages of the base image: locked, unwanted'
  says 'restore the files: altered'
  says 'copies as: /etc/old.conf.rpmsave$'
  i checkout "$image@2" result
  is 'packages' 'altered-2 app-1 kernel-1 kernel-2 lib-2 linked-2 locked-1 needed-1 new-1 post-1 posttrans-1 pre-1 renamed-1 shared-2' "$(packages)"
  is 'rpm -Va finds only what was edited' '/etc/altered.conf /etc/lib.conf /etc/linked.conf /etc/shared.conf /opt/a /opt/z /srv/gone /srv/patched /srv/private /srv/strict' \
    "$(words 'rpm -Va | sed "s/.* //" | LC_ALL=C sort')"
  is 'configuration files' 'web default 2 web web base default 1' \
    "$(words 'cat /etc/lib.conf /etc/lib.conf.rpmnew /etc/shared.conf /srv/strict /etc/altered.conf /etc/locked.conf')"
  is 'no placeholder is left' /etc/lib.conf.rpmnew "$(words 'ls /etc/*.rpmnew; test ! -e /srv/gone')"
  is 'the changes in the base' 'patched in the base 600 base' "$(words 'cat /srv/patched; stat -c %a /srv/private; cat /opt/ghost')"
  is 'scriptlets ran once, and saw the files of the base' 'post 1 post 2 patched in the base' "$(words 'cat /etc/lib.log; tail -n 1 /srv/seen')"
  is 'hard links' '2 2' "$(words 'test /opt/a -ef /opt/z; stat -c %h /opt/a; cat /opt/link')"
  is 'the image has its own generic initramfs' 'web hostonly=no' "$(words 'cat /boot/initramfs-2.x.img')"
  is 'boot loader entries, without a machine ID' "$builder-1.x.conf $builder-2.x.conf options root=LABEL=guest ro web base" \
    "$(words 'cd /boot/loader/entries; ls; grep options *-2.x.conf; cat /etc/machine-id')"
  is 'SELinux labels' 'usr_t boot_t etc_t net_conf_t' \
    "$(words 'test ! -e /.autorelabel; stat -c %C /usr/share/lib-2/data /boot/initramfs-2.x.img /etc/new.conf /etc/resolv.conf | cut -d: -f3')"
  signature='rpm -q lib gpg-pubkey --qf "%{version} %{sha256header} %{rsaheader:pgpsig}\n"'
  is 'the signature and its key' "$(inside two "$signature" | xargs)" "$(words "$signature")"
  is 'no setting is left' '' "$(words 'grep -rlE "pkgverify|nocrypto|nofiledigest|hostonly|intarsia-base|run/packages" /etc /root || true')"
  rm result

  for scriptlet in pre post posttrans; do
    derive $scriptlet "touch /etc/break-$scriptlet"
    rebase 1 "$image" --onto $base
    says 'could not install\|the update of .* failed'
    is "a failed %$scriptlet creates no version" no "$(i show "$image@2" 2>/dev/null && echo yes || echo no)"
  done

  derive dracut 'touch /etc/break-dracut'
  rebase 1 "$image" --onto $base
  says 'did not create /boot/initramfs-2.x.img'

  own=${builder//1/2}
  derive needy "echo $own >/etc/machine-id; rpm -i needy-1-*; tar -xf own.tar -C /var; cp key /var/own; mkdir -p $repositories
    printf '[own]\nbaseurl=file:///var/own\ngpgcheck=1\nrepo_gpgcheck=0\ngpgkey=file:///var/own/key\n' >$repositories/own.repo"
  rebase 1 "$image" --onto $base --dry-run
  says 'would remove needy,'
  rebase 1 "$image" --onto $base
  says 'would remove needy,'
  rebase 0 "$image" --onto $base --online --keep-default
  says 'needy 1-1 -> 2-1'
  says "^$image@2"
  rebase 0 "$image@1" --onto $base --allow-removals
  says 'needy 1-1 removed'
  i checkout "$image@3" result
  is 'boot loader entries, with a machine ID' "$builder-1.x.conf $own-2.x.conf $own" "$(words 'ls /boot/loader/entries; cat /etc/machine-id')"
  rm result

  # The base rolls a package back, takes another from a different vendor, and adds the image's fourth kernel.
  base=$front_end-choices-base
  inside one 'rpm -i reverted-2-* rebuilt-1-* behind-2-*'
  cp one two
  inside two 'export options="root=LABEL=guest ro base"; rpm -U --oldpackage reverted-1-*; rpm --reinstall other-vendor.rpm; rpm -i kernel-2-*
    echo patched >/srv/reverted; echo edited >/etc/behind.conf'
  debugfs -w -R 'ea_set /srv/rebuilt security.ima signature' two 2>/dev/null
  i checkin one $base
  i checkin two $base
  derive choices 'export options=own; rpm -U --oldpackage behind-1-*; rpm -i --oldpackage kernel-0.5-*'
  rebase 0 "$image" --onto $base --dry-run
  grep '^    [a-z]' output >planned
  rebase 0 "$image" --onto $base
  is "only the base's changes are applied" 'kernel 2-1 rebuilt 1-1 reinstalled reverted 2-1 -> 1-1 downgraded' "$(grep '^    [a-z]' output | xargs)"
  is 'the dry run shows them' "$(cat planned)" "$(grep '^    [a-z]' output)"
  says 'stay older than in the base image.*: behind$'
  i checkout "$image@2" result
  is "the image's kernel and downgrade stay" '0 0.5 1 2 1' "$(words 'rpm -q kernel --qf "%{version}\n" | sort; rpm -q behind --qf "%{version}"')"
  is "the other vendor's build, and the base's files" 'B B /srv/only-B patched edited' \
    "$(words 'rpm -V rebuilt; rpm -q rebuilt --qf "%{vendor}\n"; cat /srv/rebuilt; ls /srv/only-*; cat /srv/reverted /etc/behind.conf')"
  is 'IMA signatures' 1 "$(debugfs -R 'ea_list /srv/rebuilt' result 2>/dev/null | grep -c 'security.ima.*signature')"
  rm result
done
exit $failed
