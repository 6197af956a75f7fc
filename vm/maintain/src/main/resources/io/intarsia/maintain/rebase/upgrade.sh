# Upgrades the packages of a system with its own apt, from a repository in /run/packages. Prints
# apt's plan; other output is shown only on failure.
#
# $1         plan, upgrade, or online (an upgrade that also uses the system's own sources)
# $2 ...     packages to install
#
# /run/packages/released, held      dpkg selections to set before and after the upgrade
# /run/packages/defaults            sed script that edits dpkg's status file
# /run/packages/unused              packages that may be removed if nothing depends on them
# /run/packages/kept                packages that must not be removed
# Exit status: 3 if a kept package would be removed, 1 for other failures
task=$1
shift
from=/run/packages
log=/run/packages.log

apt() {
  apt-get -q -y -c $from/apt.conf "$@"
}

own_sources() {
  test ! -e /etc/apt/sources.list || cp /etc/apt/sources.list /run/sources.list.d/main.list
  cp /etc/apt/sources.list.d/* /run/sources.list.d/ 2>/dev/null || true
}

prepare() {
  test "$task" = upgrade || test "$task" = plan || own_sources
  dpkg --set-selections <$from/released &&
    apt update &&
    { test ! -s $from/unused || xargs apt-mark auto <$from/unused; } &&
    apt --simulate dist-upgrade "$@" >/run/plan
}

upgrade() {
  apt dist-upgrade "$@" &&
    sed -i -f $from/defaults /var/lib/dpkg/status &&
    dpkg --set-selections <$from/held &&
    test -z "$(dpkg --audit | tee /dev/stderr)" &&
    apt check
}

try() {
  "$@" >$log 2>&1 </dev/null || {
    tail -n 30 $log >&2
    exit 1
  }
}

command -v apt-get >/dev/null || {
  echo "the image has dpkg packages, but apt-get is not installed in it" >&2
  exit 1
}
mkdir -p /run/lists/partial /run/sources.list.d
try prepare "$@"
grep -E '^(Inst|Remv) ' /run/plan
if sed -n 's/^Remv \([^ ]*\).*/\1/p' /run/plan | grep -qxFf $from/kept; then
  exit 3
fi
test "$task" = plan || try upgrade "$@"
