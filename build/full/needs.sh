# Provides what a part needs, or skips the part; sourced by run.sh.
. build/toolchain.sh
. build/prerequisites.sh

# describe_needs NEED...
describe_needs() {
  local need words=()
  for need; do
    case $need in
    commit:* | installed:*) words+=("$need") ;;
    *) words+=("${need%%:*}") ;;
    esac
  done
  echo "${words[*]}"
}

# provide NEED...: see parts.sh.
provide() {
  local need packages=
  # A pass must be a pass of this source tree.
  unset INTARSIA_COMMAND
  set_test_environment
  # Some cloud hosts have /dev/kvm without hardware virtualization. libguestfs would use it, and hang.
  [ "$(uname -m)" != x86_64 ] || grep -qwE 'vmx|svm' /proc/cpuinfo || export LIBGUESTFS_BACKEND_SETTINGS=force_tcg
  for need; do
    # shellcheck disable=SC2086
    case $need in
    root) need_root ;;
    mount)
      need_root
      install_packages e2fsprogs:mke2fs mount:mount
      can_mount || skip 'needs loop devices and FUSE'
      ;;
    debian) reaches_debian || skip 'needs a Debian mirror' ;;
    osv)
      install_packages curl:curl
      curl -fsSIL -m 60 "${INTARSIA_ADVISORY_MIRROR:-https://osv-vulnerabilities.storage.googleapis.com}/Debian/all.zip" ||
        skip 'needs osv.dev, or INTARSIA_ADVISORY_MIRROR'
      ;;
    github) has_test_suites || skip 'needs GitHub, to download the test suite' ;;
    libvirtd) timeout 60 virsh -q -c qemu:///system uri || skip 'needs libvirtd at qemu:///system' ;;
    virtiofsd) [ -x /usr/libexec/virtiofsd ] || [ -x /usr/lib/virtiofsd ] || [ -x /usr/lib/qemu/virtiofsd ] || skip 'needs virtiofsd' ;;
    commit:*) git cat-file -e "${need#*:}^{commit}" || skip "needs the commit ${need#*:} in the Git history" ;;
    installed:*) command -v "${need#*:}" || skip "needs ${need#*:}, which is not installed automatically" ;;
    tools) install_packages $all_packages ;;
    *:*) packages+=" $need" ;;
    *) echo "check: unknown need '$need'" && exit 1 ;;
    esac
  done
  # shellcheck disable=SC2086
  install_packages $packages
}

need_root() {
  [ "$(id -u)" = 0 ] || skip 'needs root'
}

# Asks through APT, so that its proxy settings apply.
reaches_debian() {
  rm -f "$scratch/InRelease"
  timeout 60 /usr/lib/apt/apt-helper -o APT::Sandbox::User=root -o Acquire::Retries=1 \
    download-file "${DEBIAN_MIRROR:-http://deb.debian.org/debian}/dists/stable/InRelease" "$scratch/InRelease"
}

# Whether interop/directory/tools.sh has downloaded its suites, or can.
has_test_suites() {
  local repository
  for repository in pjd/pjdfstest kdave/xfstests; do
    [ -d "${TOOLS:-$HOME/.cache/intarsia-suites}/${repository#*/}" ] ||
      GIT_TERMINAL_PROMPT=0 timeout 60 git ls-remote "https://github.com/$repository" HEAD || return 1
  done
}

# Skips the part if missing packages cannot be installed. With root and a mirror, a failed installation fails the part.
install_packages() {
  find_missing "$@"
  [ -n "$missing" ] || return 0
  [ "$(id -u)" = 0 ] || skip "needs these packages:$missing"
  reaches_debian || skip "needs a Debian mirror to install$missing"
  disable_clamav_updates
  need_packages "$@"
}
