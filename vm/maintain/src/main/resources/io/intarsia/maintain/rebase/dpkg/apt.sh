# Upgrades the packages of a system with its own apt, from a repository in /run/packages. Prints
# apt's plan; other output goes to standard error. apt and dpkg read the system's configuration
# as usual; /run/apt.conf is read after it.
#
# $1         plan or upgrade; before either of them, lists to fetch those of the system's sources
# $2         online to use the system's own sources too, offline, or local to stop if they matter
# $3 ...     packages to install
#
# /run/packages/versions            the base's packages, one per line: NAME VERSION
# /run/packages/downgraded          those of them that are to replace a newer version
# /run/packages/replaced            packages to upgrade, downgrade or reinstall
# /run/packages/unchanged           packages to install or upgrade only if another one requires it
# /run/packages/released, held      dpkg selections to set before and after the upgrade
# /run/packages/defaults            sed script that edits dpkg's status file
# /run/packages/unused              packages that may be removed if nothing depends on them
# /run/packages/kept                packages that must not be removed
# Exit status: 3 if a kept package would be removed, 4 if a source failed, 5 if apt finds no plan,
# 6 if the system's own sources matter, 1 for other failures
task=$1
network=$2
shift 2
from=/run/packages
. $from/apt-unattended.sh

# Copies the system's directory Dir::Etc::$1 to /run/$1, where files can be added to it.
copy_parts() {
  parts=/etc/apt/$2/
  eval "$(apt-config shell parts "Dir::Etc::$1/d")"
  test ! -d "$parts" || cp -L "$parts"/* "/run/$1" 2>/dev/null || true
}

copy_sources() {
  copy_parts sourceparts sources.list.d
  main=/etc/apt/sources.list
  eval "$(apt-config shell main Dir::Etc::sourcelist/f)"
  test ! -f "$main" || cp -L "$main" /run/sourceparts/000-main.list
}

# Prints NAME VERSION PRIORITY for each version that a pin selects by package name.
pinned() {
  apt-cache "$@" policy |
    sed -n 's/^ *\([^ ]*\) -> \([^ ]*\) with priority \(.*\)/\1 \2 \3/p'
}

pin() {
  printf 'Package: %s\nPin: version %s\nPin-Priority: %s\n\n' "$@"
}

configure() {
  unattended_settings
  cat $from/apt.conf
  # Kernels follow the base, although apt protects them by default.
  apt-config dump APT::NeverAutoRemove | grep '::NeverAutoRemove:: ' |
    grep -Ev '"\^?(linux-|firmware-linux|kfreebsd-|gnumach-|\.\*-(modules|kernel))'
  # Of two sources with the same version, apt takes the first, which must be the base.
  echo 'Dir::Etc::sourcelist "/run/base.list";'
  # apt refuses a release that no source has.
  test "$network" = online || echo 'APT::Default-Release "";'
}

# Pins the versions in a list, except for packages that the system pins.
pin_all() { # LIST PRIORITY
  while read -r name version; do
    case $own in
      *"<$name>"*) ;;
      *) pin "$name" "$version" "$2" ;;
    esac
  done <"$1"
}

# The first pin that matches a version counts, so the system's own come before these.
pins() {
  own=$(pinned -c /run/apt.conf | sed 's/\([^ ]*\).*/<\1>/')
  if test "$network" = offline; then
    # Pins by release or origin need the system's package lists, which the upgrade does not use.
    pinned -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= 2>/dev/null | while read -r name version priority; do
      pin "$name" "$version" "$priority"
    done
  fi
  pin_all $from/downgraded 1001
  # The base's versions outrank the default release.
  test "$network" != online || pin_all $from/versions 991
}

# Prints those of the packages that the system's pins allow.
allowed() {
  test $# != 0 || return 0
  apt-cache -c /run/apt.conf policy "$@" |
    sed -n '/^[^ ]/{s/:$//;h;};/^  Candidate: (none)/{g;p;}' >/run/forbidden
  printf '%s\n' "$@" | grep -vxFf /run/forbidden || true
}

simulate() {
  apt --simulate dist-upgrade "$@" >/run/plan
}

# Prints the packages to which PLAN applies one of the ACTIONS.
planned() { # ACTIONS PLAN
  sed -En "s/^($1) ([^ ]*).*/\\2/p" "$2"
}

# Plans the upgrade, and sets $added to those of the packages whose dependencies can be met.
plan() {
  added=$*
  simulate $added && return
  added=
  for package; do
    ! simulate $added $package || added="$added $package"
  done
  simulate $added
}

# DKMS needs the headers of a new kernel, so they follow it, even if only the image has them. Their
# metapackage brings those of the newest kernel. If the base's is older, its headers are added.
plan_headers() {
  planned Inst /run/plan | sed -n 's/-unsigned//; s/^linux-image-/linux-headers-/p' >/run/headers
  planned Inst /run/plan | grep -qxFf /run/headers || return 0
  missing=$(planned Inst /run/plan | grep -vxFf - /run/headers) || return 0
  plan $added $missing
}

# dist-upgrade takes every newer version that it finds. Pins the packages that the base's changes
# do not require, so that they stay as they are, and plans again.
pin_unneeded() {
  planned Inst /run/plan | grep -xFf $from/unchanged >/run/extra || return 0
  replaced=$(planned Inst /run/plan | grep -xF -f $from/replaced -f /run/headers)
  apt --simulate --no-install-recommends install $added $replaced >/run/minimal || return 0
  planned 'Inst|Remv|Purg' /run/minimal >/run/needed
  for package in $(grep -vxFf /run/needed /run/extra); do
    if grep -qF "Inst $package [" /run/plan; then
      printf 'Package: %s\nPin: release a=now\nPin-Priority: 1001\n\n' "$package"
    else
      pin "$package" '*' -1
    fi
  done >/run/preferencesparts/00-intarsia
  simulate $added
}

# Pins the new packages from the system's own sources that are merely recommended, and plans again.
pin_recommended() {
  sed 's/ .*//' $from/versions >/run/base
  sed -n 's/^Inst \([^ ]*\) (.*/\1/p' /run/plan | grep -vxFf /run/base >/run/extra || return 0
  apt --simulate --no-install-recommends dist-upgrade $added >/run/minimal || return 0
  planned Inst /run/minimal >/run/needed
  for package in $(grep -vxFf /run/needed /run/extra); do
    pin "$package" '*' -1
  done >>/run/preferencesparts/00-intarsia
  simulate $added
}

prepare() {
  echo "deb [trusted=yes] file:$from ./" >/run/base.list
  dpkg --set-selections <$from/released &&
    refresh -o Dir::Etc::sourceparts=/dev/null -o APT::Get::List-Cleanup=false &&
    pins >/run/pins &&
    cp /run/pins /run/preferencesparts/zzzz-intarsia &&
    { test ! -s $from/unused || xargs apt-mark -c /run/apt.conf auto <$from/unused; } &&
    { { plan $(allowed "$@") && plan_headers && pin_unneeded && pin_recommended; } ||
      { unsolvable=yes && ! cat /run/plan; }; }
}

# Whether the plan has all of the base's changes, and removes only what the base has dropped.
is_complete() {
  planned Inst /run/plan >/run/installs
  test "$added" = "$*" &&
    ! grep -qvxFf /run/installs $from/replaced &&
    ! planned 'Remv|Purg' /run/plan | grep -qvxFf $from/unused
}

# apt's solver takes longer the more packages it knows.
apt_without_lists() {
  apt -o Dir::Etc::sourceparts=/dev/null -o APT::Default-Release= "$@"
}

# Old kernels go last, because DKMS forgets a driver when the last kernel that has it is removed.
# Each kernel is another package, so their remains would pile up in dpkg's database.
install_packages() {
  if kernels=$(planned Remv /run/plan | grep -E '^linux-(image|modules)-.*[0-9]\.'); then
    apt -o APT::Get::AutomaticRemove=false dist-upgrade $added && apt_without_lists autoremove && dpkg --purge $kernels
  else
    apt dist-upgrade $added
  fi
}

upgrade() {
  install_packages &&
    sed -i -f $from/defaults /var/lib/dpkg/status &&
    dpkg --set-selections <$from/held &&
    test -z "$(dpkg --audit | tee /dev/stderr)" &&
    apt_without_lists check
}

try() {
  "$@" >&2 </dev/null || {
    test "${refreshed-0}" = 0 || exit 4
    test -z "${unsolvable-}" || exit 5
    exit 1
  }
}

command -v apt-get >/dev/null || {
  echo "the image has dpkg packages, but apt-get is not installed in it" >&2
  exit 1
}
mkdir -p /run/sourceparts /run/preferencesparts
configure >/run/apt.conf
copy_parts preferencesparts preferences.d
test "$network" != online || copy_sources
if test "$task" = lists; then
  try fetch_lists
  exit
fi
if test "$network" = local; then
  # Pins may exclude the base's versions, and only the system's sources may have a kernel's headers.
  ! ranks_sources && ! dpkg-query -W 'linux-headers-*' 2>/dev/null | grep -q '	.' &&
    prepare "$@" >/dev/null 2>&1 </dev/null && is_complete "$@" || exit 6
else
  try prepare "$@"
fi
grep -E '^(Inst|Remv|Purg) ' /run/plan
if planned 'Remv|Purg' /run/plan | grep -qxFf $from/kept; then
  exit 3
fi
test "$task" = plan || try upgrade
