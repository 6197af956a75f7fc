# The functions of update.sh for dnf 4 and 5.
# shellcheck shell=sh disable=SC2046,SC2086,SC2154,SC3013
# shellcheck source=../rebase/rpm/rpm-boot.sh
. /run/packages/rpm-boot.sh
program=$(command -v dnf || command -v dnf5)
test ! "$program" -ef /usr/bin/dnf5 || program=dnf5

# The first plugin would keep the packages in the image, and the second needs a running systemd.
plugins=
test "$program" != dnf5 || plugins=local,systemd-inhibit

# rpm must not set the attributes of these mount points, which are read-only.
mkdir /run/home
test ! -f /root/.rpmmacros || cp /root/.rpmmacros /run/home
rpm --eval '
%%_netsharedpath %{?_netsharedpath:%{_netsharedpath}:}/dev:/proc:/sys' >>/run/home/.rpmmacros

# Amazon Linux reads the frozen repository of its installed version, unless the user has chosen one.
release='' frozen=''
if grep -qsE '^ID="?amzn"?$' /etc/os-release; then
  test -e /etc/dnf/vars/releasever || test -e /etc/yum/vars/releasever && frozen=yes || release=latest
fi
: >>unreachable

# The running kernel is the host's.
run() {
  HOME=/run/home "$program" --assumeyes ${release:+"--releasever=$release"} \
    ${plugins:+"--disable-plugin=$plugins"} \
    --setopt=cachedir=/run/cache/dnf --setopt=system_cachedir=/run/cache/dnf \
    --setopt=logdir=/run/cache/log --setopt=log_size=0 \
    --setopt='*.skip_if_unavailable=0' --setopt='*.metadata_expire=-1' --setopt=best=0 \
    --setopt=install_weak_deps=0 --setopt=clean_requirements_on_remove=0 \
    --setopt=protect_running_kernel=0 --setopt=installonly_limit=0 \
    $(sed 's/.*/--setopt=&.enabled=0/' unreachable) \
    $(sed 's/ /-/; s/^/--exclude=/' /run/packages/withdrawn) "$@"
}

# Prints what was logged against a transaction. In the log of dnf 5, the messages of rpm and others
# start with a bracket.
problems() {
  case $program in
    dnf5) sed -nE 's/^[^ ]+ \[[0-9]+\] (WARNING|ERROR|CRITICAL) ([^[])/\2/p' log/dnf5.log ;;
    *) sed -nE 's/^[0-9-]+T[^ ]+ ERROR //p' log/dnf.rpm.log ;;
  esac
}

# Before rpm 6, dnf exits with status 0 after a failed %post scriptlet, and only logs it. dnf 5 has
# no separate log for that, so the problems that it also logs during a test do not count.
transact() {
  test "$program" != dnf5 || run --setopt=tsflags=test --setopt=keepcache=1 "$@" || return
  problems >known && run "$@" && ! problems | grep -vxFf known
}

installed() {
  rpm -qa | grep -v ^gpg-pubkey- | sort
}

# Prints NAME VERSION for each newer version that is not excluded. Plugins may print too.
updates() { # OPTION...
  run --quiet repoquery --upgrades "$@" --queryformat '= %{name} %{evr}\n' >answer &&
    sed -n 's/^= //p' answer
}

# Reports the packages on standard input with the word $1, unless they are locked.
report() {
  {
    sed -E '/^#/d; s/^!//; s/^[0-9]+://; s/-[^-]+-[^-]+$//' /etc/dnf/plugins/versionlock.list
    sed -nE 's/^name *= *"(.*)".*/\1/p' /etc/dnf/versionlock.toml
  } >locked 2>/dev/null
  sed 's/ .*//' | grep -vxFf locked | sed "s/^/$1 /" >&3
}

# Finds the repositories that cannot be read, and prints the others.
probe() {
  run --quiet repolist >answer || return
  sed -n '/^repo id/,${/^repo id/!s/ .*//p;}' answer | while read -r id; do
    if run --repo="$id" makecache >&2 </dev/null; then echo "$id"; else echo "$id" >>failed; fi
  done
  cat failed >unreachable
}

# Reports the updates that only the latest version of a frozen repository has.
beyond_frozen() {
  (release=latest && updates $security) >latest || { echo 'unreachable of the latest version' >&3 && return; }
  grep -vxFf available latest | report frozen
}

# Prints those that an upgrade would install. Only a transaction honors version locks, and dnf fails
# if one is declined. A transaction without such a version replaces obsolete packages.
planned() {
  run --assumeno --setopt=color=never upgrade $security >table && return
  sed -nE 's/^ ([^ ]+) +[^ ]+ +(0:)?([0-9][^ ]*-[^ ]+) .*/\1 \3/p' table >rows
  grep -xFf available rows || grep . rows
}

# Prints the packages of older kernels, unless they are locked, excluded or needed.
superseded() {
  run --quiet repoquery --installonly --latest-limit=-1 \
    --queryformat '= %{version}-%{release} %{name}-%{version}-%{release}.%{arch}\n' >answer || return
  sed -n 's/^= \([^ ]*\) kernel.*/\1/p' answer | sort -u | while read -r version; do
    ! grep -qsF "$version" /etc/dnf/plugins/versionlock.list /etc/dnf/versionlock.toml || continue
    grep -F "= $version kernel" answer | sed 's/.* //' >attempt
    ! run --setopt=tsflags=test remove $(cat attempt) >&2 || ! rpm -e --test $(cat attempt) || cat attempt
  done
}

plan() {
  test -e fetched && test ! -e /run/packages/stale || { run makecache && : >fetched; } || probe >reachable || return
  sed 's/^/unreachable /' unreachable >&3
  # Without a preferred repository, dnf would take the packages of one with a lower priority.
  if test -s unreachable && { test ! -s reachable || grep -rqsE '^priority *=' /etc/yum.repos.d; }; then
    return 0
  fi
  set -- /run/cache/dnf/*/repodata
  test -e "$1" || { echo 'the image has no package sources' && return 1; }
  updates >available && cp available wanted || return
  if test -n "$security"; then
    updates --security >wanted || return
    set -- /run/cache/dnf/*/repodata/*updateinfo*
    test -e "$1" || test -s unreachable ||
      { echo "--security needs a repository with advisories (updateinfo), but the image has none" && return 1; }
  fi
  planned >allowed && superseded >kernels || return
  sed 's/^/install /' allowed >&3
  sed 's/^/remove /' kernels >&3
  sed 's/ .*//' allowed >names
  sed 's/ .*//' wanted | grep -vxFf names | report keep
  test -z "$frozen" || beyond_frozen
  printf 'list %s\n' dnf/*/repodata/repomd.xml >&3
}

download() {
  run --setopt=keepcache=1 upgrade --downloadonly $security
}

upgrade() {
  before_scriptlets && transact upgrade $security && superseded >kernels &&
    { test ! -s kernels || transact remove $(cat kernels); } &&
    after_scriptlets && updates $security >skipped || return
  report keep <skipped
}
