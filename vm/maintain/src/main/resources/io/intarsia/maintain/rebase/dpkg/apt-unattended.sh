# Sourced to run apt without questions, and with its lists, downloads and temporary files on the
# host. The caller writes /run/apt.conf, which apt reads after the system's configuration.
# shellcheck shell=sh
export DEBIAN_FRONTEND=noninteractive UCF_FORCE_CONFFOLD=1 NEEDRESTART_SUSPEND=1
export APT_LISTCHANGES_FRONTEND=none APT_LISTBUGS_FRONTEND=none TMPDIR=/run/cache/tmp
mkdir -p /run/cache/lists/partial /run/cache/archives/partial
test -d $TMPDIR || mkdir -m 1777 $TMPDIR

# Image builders run grub-install themselves, and grub-pc fails if it then knows no disk.
# generate.sh installs the boot loader in that case.
printf 'Name: %s\nTemplate: %s\nValue: true\nOwners: grub-pc\nFlags: seen\n' \
  grub-pc/install_devices_empty grub-pc/install_devices_empty >/run/answers
export DEBCONF_DB_OVERRIDE='File{/run/answers}'

# The hooks of 'update' would build search indexes in the image.
unattended_settings() {
  cat <<'END'
Dir::State::lists "/run/cache/lists";
Dir::Cache::archives "/run/cache/archives";
Dir::Cache::pkgcache "/run/cache/pkgcache.bin";
Dir::Cache::srcpkgcache "/run/cache/srcpkgcache.bin";
Acquire::Languages "none";
Acquire::GzipIndexes "false";
APT::Install-Suggests "false";
Acquire::IndexTargets::deb-src::Sources::DefaultEnabled "false";
APT::Update::Error-Mode "any";
APT::Get::Download-Only "false";
APT::Get::Simulate "false";
#clear APT::Update::Post-Invoke;
#clear APT::Update::Post-Invoke-Success;
END
}

apt() {
  apt-get -q -y -c /run/apt.conf "$@"
}

# Fails unless all lists were fetched. An apt that predates Error-Mode only prints a warning.
# shellcheck disable=SC2120
refresh() { # OPTION...
  apt update -o pkgCacheFile::Generate=false "$@" >/run/refresh.log 2>&1
  refreshed=$?
  cat /run/refresh.log
  test $refreshed = 0 && ! grep -q '^W: Failed to fetch' /run/refresh.log
}

# Fetches the lists of the system's sources, unless this or another image has. The host may
# have shortened them to what this one's packages could depend on.
fetch_lists() {
  test ! -e /run/cache/fetched || test -e /run/packages/stale || return 0
  test ! -e /run/cache/shortened || rm -f /run/cache/shortened /run/cache/lists/*_*
  refresh && : >/run/cache/fetched
}

# Without a preferred source, apt would take the packages of one that the system has ranked lower.
# Ubuntu's own pins only rank later updates of the same release higher.
ranks_sources() {
  apt-config dump APT::Default-Release | grep -q '"..*"' ||
    grep -rqsiE --exclude='ubuntu-pro-*' '^Pin: *(release|origin)' /etc/apt/preferences /etc/apt/preferences.d
}
