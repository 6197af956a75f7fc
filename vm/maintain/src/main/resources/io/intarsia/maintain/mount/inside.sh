# Runs a command inside a mounted system. Starts as the first process of private mount, PID, UTS
# and IPC namespaces, so everything created here goes away when it exits.
#
# $0         the directory in which the system is mounted
# $1         its devices, one per line: MAJOR MINOR NAME ALIAS...
# $2         its kernel command line
# $3         its host name
# $4         the host directory of ScriptDirectory.java, or empty
# $5 ...     the command
set -e
umask 022
cd "$0"
devices=$1
options=$2
name=$3
scripts=$4
shift 4

for each in proc sys dev run; do
  if test -L $each || ! test -d $each; then
    echo "the image has no directory /$each: omit --chroot" >&2
    exit 125
  fi
done

mount -t proc -o nosuid,nodev,noexec proc proc
echo "$name" > proc/sys/kernel/hostname
for each in sys sysrq-trigger; do # writing to these would affect the host
  if test -e proc/$each; then
    mount --bind proc/$each proc/$each
    mount -o remount,bind,ro proc/$each
  fi
done

mount -t sysfs -o ro,nosuid,nodev,noexec sysfs sys
if test -d sys/firmware; then
  mount -t tmpfs -o ro,nosuid,nodev,noexec tmpfs sys/firmware # hides the host's EFI from boot loaders
fi

mount -t tmpfs -o nosuid,nodev,mode=755 tmpfs run
mkdir -m 1777 run/lock
if test -n "$scripts"; then
  mkdir run/packages run/cache
  mount --bind "$scripts/packages" run/packages
  mount -o remount,bind,ro,nosuid,nodev run/packages
  mount --bind "$scripts/cache" run/cache
  mount -o remount,bind,nosuid,nodev,exec run/cache
fi

# Kernel packages copy this command line into the boot loader entries that they create.
echo "$options" > run/cmdline
mount --bind run/cmdline proc/cmdline

# Create only the standard pseudo-devices and the system's own disk, which boot loaders and
# initramfs tools look for.
mount -t tmpfs -o nosuid,noexec,mode=755 tmpfs dev
mkdir dev/pts dev/shm
mount -t tmpfs -o nosuid,nodev,noexec,mode=1777 tmpfs dev/shm
mknod -m 666 dev/null c 1 3
mknod -m 666 dev/zero c 1 5
mknod -m 666 dev/full c 1 7
mknod -m 666 dev/random c 1 8
mknod -m 666 dev/urandom c 1 9
mknod -m 666 dev/tty c 5 0
ln -s /proc/self/fd dev/fd
ln -s /proc/self/fd/0 dev/stdin
ln -s /proc/self/fd/1 dev/stdout
ln -s /proc/self/fd/2 dev/stderr
mount -t devpts -o newinstance,nosuid,noexec,ptmxmode=666,mode=620,gid=5 devpts dev/pts
ln -s pts/ptmx dev/ptmx
while read -r major minor file names; do
  test -z "$file" || mknod -m 600 "dev/$file" b "$major" "$minor"
  for each in $names; do
    mkdir -p "dev/$(dirname "$each")"
    test -e "dev/$each" || ln -sf "/dev/$file" "dev/$each"
  done
done <<EOF
$devices
EOF
mount -o remount,bind,ro,nosuid,noexec dev # keeps 'mknod' from exposing the host's disks

# Move the system over the host's root, so that a process cannot escape from the chroot.
mount --move . /
# Keep only the capabilities that package scripts need; others give access to the host's kernel,
# network or files.
capabilities=-all
for each in chown dac_override fowner fsetid kill setgid setuid setpcap setfcap linux_immutable \
  net_bind_service ipc_lock ipc_owner sys_chroot sys_nice sys_resource mknod lease audit_write; do
  capabilities=$capabilities,+$each
done
set +e
setpriv --bounding-set="$capabilities" chroot . "$@"
exit $?
