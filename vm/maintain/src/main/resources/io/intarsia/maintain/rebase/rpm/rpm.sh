# Upgrades the packages of a system with its own package manager, from a repository in
# /run/packages. Prints the installations before and after, separated by an empty line; other
# output goes to standard error. Except for those of rpm-boot.sh, all temporary settings are in
# /run, which is not part of the image.
#
# $1         upgrade, or plan to change only the database
# $2         online to satisfy dependencies from the system's own repositories too, or offline
# $3         dnf, dnf5, yum or zypper
# $4         docs, or nodocs to leave out documentation
#
# Lists of packages have one per line: NAME ARCH VERSION
# /run/packages/wanted      packages to install, unless they are locked or excluded. They may be
#                           older than the installed ones, or other builds of the same version
# /run/packages/dropped     packages to remove if nothing needs them. If a NEVRA follows on the
#                           line, only after that one has been installed
# /run/packages/installed   the NEVRA of each package that the system is expected to have
# /run/packages/*.key       public keys to import
export task=$1 network=$2 docs=$4
front_end=$3
from=/run/packages
epoch='%|EPOCH?{%{EPOCH}:}:{}|'

# rpm must not set the attributes of these mount points, which are read-only.
skipped_paths=$(rpm --eval '%{?_netsharedpath:%{_netsharedpath}:}/dev:/proc:/sys')
export skipped_paths

. $from/rpm-boot.sh

query() {
  rpm -qa --qf "$1\n" | grep -v '^gpg-pubkey[ -]'
}

list() {
  query "%{NAME} %{ARCH} $epoch%{VERSION}-%{RELEASE}"
}

# Adds a field to the list that changes if a package is reinstalled.
installations() {
  query "%{NAME} %{ARCH} $epoch%{VERSION}-%{RELEASE} %{INSTALLTID}:%{SHA1HEADER}"
}

# Divides LIST into /run/present, whose versions are installed, and /run/absent.
divide() {
  list >/run/current
  grep -xFf /run/current "$1" >/run/present
  grep -vxFf /run/current "$1" >/run/absent || true
}

# Rewrites a list of packages with a sed replacement: \1 is the name, \2 the architecture and \3
# the version.
format() {
  sed -E "s/^([^ ]*) ([^ ]*) ([^ ]*)$/$1/"
}

# Each package manager has two functions: NAME_prepare, and NAME_action install|removable|remove LIST.
# removable prints the packages of LIST that are neither locked nor protected.

run_python() {
  read -r interpreter </usr/bin/$front_end
  ${interpreter#??} -B $from/$front_end-transaction.py "$@"
}

# Writes macros that rpm reads if HOME is /run/home. It expands _install_script_path before each
# scriptlet that is not in Lua, which is the only chance to replace placeholders in time. Its unshare
# plugin would fail every scriptlet, because the chroot may not create namespaces.
write_macros() {
  mkdir /run/home
  test ! -f /root/.rpmmacros || cp /root/.rpmmacros /run/home
  cat >>/run/home/.rpmmacros <<END

%_pkgverify_level none
%__transaction_unshare %{nil}
%_netsharedpath $skipped_paths
%_install_script_path %(/bin/sh $from/restore.sh)$(rpm --eval '%{_install_script_path}')
END
}

dnf_prepare() { :; }

dnf_action() {
  run_python "$@"
}

yum_prepare() {
  write_macros
}

yum_action() {
  HOME=/run/home run_python "$@" && sh $from/restore.sh
}

dnf5_prepare() {
  write_macros
  dnf5_flags=nocrypto
  test "$docs" = docs || dnf5_flags=$dnf5_flags,nodocs
  test "$task" = upgrade || dnf5_flags=$dnf5_flags,justdb,noscripts,notriggers
}

# dnf5_run test|run ARGUMENT... <LIST
dnf5_run() {
  flags=$dnf5_flags
  test "$1" = run || flags=$flags,test
  logs=/run/dnf5-$1
  shift
  rm -rf $logs
  # The local plugin would keep the rebuilt packages in the image. The running kernel is the host's.
  HOME=/run/home dnf5 --assumeyes --disable-plugin=local,systemd-inhibit --setopt=tsflags=$flags \
    --setopt=cachedir=/run/cache/dnf --setopt=system_cachedir=/run/cache/dnf --setopt=logdir=$logs \
    --setopt=log_size=0 --setopt=install_weak_deps=0 --setopt=clean_requirements_on_remove=0 \
    --setopt=protect_running_kernel=0 --setopt=installonly_limit=0 "$@" $(format '\1-\3.\2') </dev/null >&2
}

# Prints the warnings and errors of dnf 5 itself. Those of rpm and others start with a bracket.
dnf5_problems() { # test|run
  sed -nE 's/^[^ ]+ \[[0-9]+\] (WARNING|ERROR|CRITICAL) ([^[])/\2/p' /run/dnf5-$1/dnf5.log
}

# Runs the transaction that was just tested. Before rpm 6, dnf 5 exits with status 0 after a failed
# %post scriptlet, so any problem that it did not log during the test counts as a failure.
dnf5_commit() { # ARGUMENT... <LIST
  dnf5_problems test >/run/known-problems && dnf5_run run "$@" && sh $from/restore.sh &&
    ! dnf5_problems run | grep -vxFf /run/known-problems
}

dnf5_install() { # install|reinstall LIST
  packages=$2
  test -s "$packages" || return 0
  set -- "$1" --skip-unavailable --repofrompath=intarsia-base,$from
  for each in gpgcheck=0 repo_gpgcheck=0 priority=1 skip_if_unavailable=0 module_hotfixes=1; do
    set -- "$@" --setopt=intarsia-base.$each
  done
  test "$network" = online || set -- "$@" --repo=intarsia-base --disable-plugin=rhsm
  # If not all packages can be installed, as with a locked dependency, skip some.
  if dnf5_run test "$@" --allowerasing --downloadonly <"$packages"; then
    set -- "$@" --allowerasing
  else
    set -- "$@" --skip-broken
  fi
  dnf5_run test "$@" <"$packages" && dnf5_commit "$@" <"$packages"
}

dnf5_action() {
  case $1 in
    install) divide "$2" && dnf5_install install /run/absent && dnf5_install reinstall /run/present ;;
    removable)
      dnf5_run test remove <"$2" && cat "$2" && return
      while read -r package; do
        ! echo "$package" | dnf5_run test remove || echo "$package"
      done <"$2"
      ;;
    remove) dnf5_run test remove <"$2" && dnf5_commit remove <"$2" ;;
  esac
}

zypper_run() {
  PATH=/run/bin:$PATH ZYPP_SINGLE_RPMTRANS=0 ZYPP_CLASSIC_RPMTRANS=1 \
    zypper --non-interactive --reposd-dir /run/repos.d --cache-dir /run/zypp-cache \
    $(test "$network" = online || echo --no-remote) "$@" </dev/null
}

zypper_prepare() {
  mkdir /run/bin /run/repos.d /run/posttrans
  test "$network" = offline || cp /etc/zypp/repos.d/*.repo /run/repos.d
  printf '%s\n' '[intarsia-base]' "baseurl=dir:$from" type=rpm-md gpgcheck=0 priority=1 \
    >/run/repos.d/intarsia-base.repo
  cp $from/zypper-rpm.sh /run/bin/rpm
  chmod +x /run/bin/rpm
  zypper_run refresh
}

# zypper_apply [--dry-run] install|reinstall|remove <LIST
zypper_apply() {
  options=
  test "$1" != --dry-run || { options=$1 && shift; }
  test "$1" != reinstall || { options="$options --force" && set -- install; }
  test "$1" = remove || options="$options --force-resolution --no-recommends --allow-vendor-change --oldpackage"
  zypper_run --no-refresh "$1" $options -- $(format '\1.\2=\3')
}

# Prints the packages of LIST to which zypper can apply COMMAND. For locked ones, it exits with
# status 4; any other error is a failure.
zypper_allowed() { # COMMAND LIST
  zypper_apply --dry-run "$1" <"$2" >&2 && cat "$2" && return
  while read -r package; do
    echo "$package" | zypper_apply --dry-run "$1" >&2 && echo "$package" || test $? = 4 || return
  done <"$2"
}

zypper_install() { # install|reinstall LIST
  test -s "$2" || return 0
  zypper_allowed "$1" "$2" >/run/allowed || return
  test ! -s /run/allowed || zypper_apply "$1" </run/allowed
}

zypper_action() {
  case $1 in
    install) divide "$2" && zypper_install install /run/absent && zypper_install reinstall /run/present ;;
    removable) zypper_allowed remove "$2" ;;
    remove) zypper_apply remove <"$2" ;;
  esac
}

# Prints the dropped packages that are still installed and not waiting for a successor.
leftovers() {
  list >/run/current
  format '\1-\3.\2' </run/current >/run/current.nevra
  while read -r name arch version successor; do
    if grep -qxF "$name $arch $version" /run/current &&
      { test -z "$successor" || grep -qxF "$successor" /run/current.nevra; }; then
      echo "$name $arch $version"
    fi
  done <$from/dropped
}

# Adds the packages on standard input to /run/unneeded if rpm could remove them all.
add_if_unneeded() {
  sort -u - /run/unneeded >/run/attempt
  ! rpm -e --test $(format '\1-\3.\2' </run/attempt) 2>/dev/null || cp /run/attempt /run/unneeded
}

# Collects the packages of LIST that nothing else needs. Subpackages may need each other, so those
# with the same version are also tried together.
find_unneeded() {
  : >/run/unneeded
  add_if_unneeded <"$1"
  count=-1
  while test $count != $(wc -l </run/unneeded) && grep -vxFf /run/unneeded "$1" >/run/rest; do
    count=$(wc -l </run/unneeded)
    for version in $(format '\3' </run/rest | sort | uniq -d); do
      while read -r package; do
        test "${package##* }" != "$version" || echo "$package"
      done </run/rest | add_if_unneeded
    done
    while read -r package; do
      echo "$package" | add_if_unneeded
    done </run/rest
  done
}

remove_leftovers() {
  leftovers >/run/leftovers
  test -s /run/leftovers || return 0
  "${front_end}_action" removable /run/leftovers >/run/answer || return
  grep -xFf /run/leftovers /run/answer >/run/removable || return 0 # plugins may print too
  find_unneeded /run/removable
  test ! -s /run/unneeded || "${front_end}_action" remove /run/unneeded
}

upgrade() {
  if test "$(query "%{NAME}-$epoch%{VERSION}-%{RELEASE}.%{ARCH}" | sort -u)" != "$(sort $from/installed)"; then
    echo "rpm lists other packages than Intarsia found; look for an outdated copy of its database"
    return 1
  fi
  for key in "$from"/*.key; do
    test ! -f "$key" || rpm --import "$key" || return
  done
  "${front_end}_prepare" || return
  test ! -s $from/wanted || "${front_end}_action" install $from/wanted || return
  remove_leftovers || return
  if test "$task" = upgrade && test -e /run/posttrans.failed; then
    echo "a %posttrans scriptlet failed" $(cat /run/posttrans.failed)
    return 1
  fi
}

installations
echo
{ before_scriptlets && upgrade && after_scriptlets; } >&2 </dev/null || exit 1
installations
