# Runs a command of the host in the directory of a mounted system, as root in a namespace of its own
# for mounts. Links of that system may lead to any file of the host. So the host can only be read
# here, except for temporary files.
#
# $0         the directory in which the system is mounted
# $1 ...     the command
set -e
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
    /dev/) mount -o remount,bind,nodev /dev ;; # disks
    *) mount -o remount,bind,ro "$point" 2>/dev/null || true ;; # fails where root may not go
  esac
done <<EOF
$mounted
EOF
set +e
cd "$0" && "$@"
exit $?
