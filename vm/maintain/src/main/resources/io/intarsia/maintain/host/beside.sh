# Runs a host command as root in the directory of a mounted system, in a private mount namespace.
# The host is read-only here, except for the temporary directories, so an absolute path that was
# meant for the system cannot change it.
#
# $0         the directory in which the system is mounted
# $1 ...     the command
set -e
umask 022 # the modes of new files in the system must not depend on the host
mounted=$(cat /proc/self/mountinfo)
for each in /tmp /var/tmp /dev/null /dev/zero /dev/full /dev/random /dev/urandom /dev/tty; do
  if test -e $each; then
    mount --rbind $each $each
  fi
done
while read -r _ _ _ _ point _; do
  point=$(printf %b "$point")
  case $point/ in
    "$0"/* | /tmp/* | /var/tmp/* | /dev/?*) ;;
    /dev/) mount -o remount,bind,nodev /dev ;; # no access to the host's disks
    *) mount -o remount,bind,ro "$point" 2>/dev/null || true ;; # fails where root has no access
  esac
done <<EOF
$mounted
EOF
set +e
cd "$0" && "$@"
exit $?
