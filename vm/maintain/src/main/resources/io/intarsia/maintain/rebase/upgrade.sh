# Upgrades the packages of a system from an archive in /run/packages, by its own apt. Prints apt's
# plan; what the programs say otherwise is shown if they fail.
#
# $1         what to do: plan, upgrade, or upgrade with the packages that the system's own sources
#            have, too: online
# $2 ...     packages to install
#
# /run/packages/released, held      selections for dpkg before and afterwards
# /run/packages/defaults            changes in dpkg's status, for sed
# /run/packages/unused              packages that may go if nothing needs them
# /run/packages/kept                packages that must not go
# Exit status: 3 if one of these would go, 1 for other failures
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
  echo "the image has packages of dpkg, and no apt-get to upgrade them" >&2
  exit 1
}
mkdir -p /run/lists/partial /run/sources.list.d
try prepare "$@"
grep -E '^(Inst|Remv) ' /run/plan
if sed -n 's/^Remv \([^ ]*\).*/\1/p' /run/plan | grep -qxFf $from/kept; then
  exit 3
fi
test "$task" = plan || try upgrade "$@"
