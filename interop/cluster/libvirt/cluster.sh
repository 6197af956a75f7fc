# shellcheck shell=bash
# Sourced by the tests in this directory, whose first argument is a system from system.sh. Needs root.
#
# Each host is a container that boots the system: kvm1 has the address 127.0.1.1, kvm2 has 127.0.1.2, and so on.
here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd -P)
# shellcheck source=../services.sh
. "$here/../services.sh"
system=$(realpath -- "$1")
declare -A containers

# The JVM prints its threads when it gets SIGQUIT. They show what a guest's request is waiting for.
show_threads() {
  on "$1" systemctl kill --signal QUIT --kill-whom main intarsia-node &&
    on "$1" timeout 10 journalctl --follow --since -5s --no-tail --output cat --unit intarsia-node
}

show_logs() {
  local host
  for host in "${!containers[@]}"; do
    on "$host" journalctl --no-pager --lines 60 --unit 'intarsia*' --unit 'libvirt*' || tail "$work/$host/console"
    on "$host" timeout 20 virsh list --all || true
    show_threads "$host" || true
  done
  tail "$work"/shared/*.console || true
}
trap '[ $? = 0 ] || show_logs >&2' EXIT

# Hosts, which all see $work/shared as /shared

mkdir "$work/shared"
init_of() { pgrep -P "${containers[$1]}" -x systemd; }
address_of() { echo "127.0.1.${1#kvm}"; }

# on HOST COMMAND...
on() {
  nsenter --all --target "$(init_of "$1")" env -i HOME=/root PATH=/usr/sbin:/usr/bin LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive "${@:2}"
}

# put HOST FILE [MODE]: writes standard input to a file.
put() { install -D -m "${3:-644}" /dev/stdin "$work/$1/root$2"; }

boot_host() {
  mkdir -p "$cgroup/$1"
  (
    # Containers that share a cgroup would stop each other's units.
    echo $BASHPID >"$cgroup/$1/cgroup.procs"
    SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1 exec systemd-nspawn --quiet --directory="$work/$1/root" --machine="$1-${work##*.}" --hostname="$1" \
      --bind="$work/shared:/shared" --register=no --keep-unit --resolv-conf=off --link-journal=no --console=read-only --boot
  ) >"$work/$1/console" 2>&1 &
  containers[$1]=$!
  eventually init_of "$1"
  eventually on "$1" sh -c 'systemctl is-active multi-user.target 2>&1'
}

shut_down_host() {
  kill "${containers[$1]}"
  wait "${containers[$1]}"
  unset "containers[$1]"
  find "$cgroup/$1" -type d -delete
}

# Like a power failure, as far as the other hosts can tell.
kill_host() {
  kill -KILL "$(init_of "$1")"
  wait "${containers[$1]}" || true
  unset "containers[$1]"
}

# install_package HOST FILE
install_package() {
  cp -- "$2" "$work/shared/intarsia.deb"
  on "$1" apt-get install -qq --reinstall --no-install-recommends -o Dpkg::Use-Pty=0 /shared/intarsia.deb </dev/null >/dev/null
}

# The cache is much smaller than a guest's disk, so that the guest keeps needing the bucket.
cache_size=32MiB
write_cluster_file() { cluster_file | put "$1" /etc/intarsia/cluster.toml 600; }

# create_host HOST PACKAGE
create_host() {
  mkdir -p "$work/$1"/{root,upper,work}
  mount -t overlay -o "lowerdir=$system,upperdir=$work/$1/upper,workdir=$work/$1/work" overlay "$work/$1/root"
  echo "$1" | put "$1" /etc/hostname
  printf '127.0.0.1 localhost\n%s %s\n' "$(address_of "$1")" "$1" | put "$1" /etc/hosts
  # A container cannot give QEMU cgroups or namespaces of its own.
  printf 'cgroup_controllers = []\nnamespaces = []\nremember_owner = 0\nmax_core = 0\n' >>"$work/$1/root/etc/libvirt/qemu.conf"
  # Nor does a VM get the scope unit that keeps libvirtd running until libvirt-guests has stopped.
  printf '[Unit]\nAfter=libvirtd.service\n' | put "$1" /etc/systemd/system/libvirt-guests.service.d/order.conf
  boot_host "$1"
  on "$1" systemctl -q mask --now apt-daily.timer apt-daily-upgrade.timer
  install_package "$1" "$2"
  write_cluster_file "$1"
  echo 'store = "/etc/intarsia/cluster.toml"' | put "$1" /etc/intarsia/config.toml
}

# start_node HOST: starts the service with no option but its address.
start_node() {
  echo "INTARSIA_OPTIONS=\"--listen $(address_of "$1"):8471\"" | put "$1" /etc/default/intarsia-node
  on "$1" systemctl -q enable --now intarsia-node
}

# node_process HOST
node_process() { on "$1" systemctl show --value -p MainPID intarsia-node; }
