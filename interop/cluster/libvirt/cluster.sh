# shellcheck shell=bash
# Sourced by the tests in this directory, whose first argument is a system from system.sh. Needs root.
#
# A test runs in its own namespaces, where loopback is the only network, and which end with it. PostgreSQL and MinIO are this
# machine's. Each host is a container that boots the system: kvm1 has the address 127.0.1.1, kvm2 has 127.0.1.2, and so on.
set -Eeuo pipefail
here=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd -P)
guides=$here/../../../docs/guides
system=$(realpath -- "$1")
umask 022

if [ $$ != 1 ]; then
  work=$(mktemp -d "${TMPDIR:-/var/tmp}/intarsia-cluster.XXXXXX")
  cgroup=$(findmnt --noheadings --first-only --types cgroup2 --output TARGET)$(sed -n 's/^0:://p' /proc/self/cgroup)/${work##*/}
  mkdir "$cgroup"
  trap 'rm -rf --one-file-system "$work"; find "$cgroup" -type d -delete' EXIT
  export work cgroup
  unshare --net --pid --mount-proc --kill-child bash "$0" "$@"
  exit
fi
chmod 755 "$work"
ip link set lo up
PATH=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1):$PATH
declare -A containers

step() { echo "${0##*/}: $SECONDS s: $*"; }

fail() {
  step "FAILED: $*" >&2
  exit 1
}

show_logs() {
  local host
  for host in "${!containers[@]}"; do
    on "$host" journalctl --no-pager --lines 60 --unit 'intarsia*' --unit 'libvirt*' || tail "$work/$host/console"
  done
  tail "$work"/shared/*.console || true
}
trap 'fail "line $LINENO, called from lines ${BASH_LINENO[*]}"' ERR
trap 'exit 130' INT TERM
trap '[ $? = 0 ] || show_logs >&2' EXIT

# eventually COMMAND...
eventually() {
  local deadline=$((SECONDS + 600))
  until "$@" >/dev/null; do
    [ $SECONDS -lt $deadline ] || fail "timed out: $*"
    sleep 1
  done
}

# example GUIDE LANGUAGE: prints the guide's first block of code in that language.
example() { sed -n "/^ *\`\`\`$2\$/,\${/^ *\`\`\`\$/q; /\`\`\`/d; s/^ *//p}" "$guides/$1"; }

# The database and the bucket

postgres() { (cd / && PGHOST=$work/database PGPORT=5432 setpriv --reuid postgres --regid postgres --clear-groups "$@"); }
# start_postgres DIRECTORY ADDRESS: the socket and the log are outside the data directory, so that a base backup omits them.
start_postgres() { postgres pg_ctl -s -D "$1/data" -l "$1/log" -o "-h $2 -k $1 -F" start; }
start_database() { start_postgres "$work/database" 127.0.0.1; }
stop_database() { postgres pg_ctl -s -D "$work/database/data" stop; }

secret_key='first-secret'
start_bucket() {
  HOME=$work MINIO_ROOT_USER=intarsia MINIO_ROOT_PASSWORD=$secret_key MINIO_UPDATE=off MINIO_BROWSER=off MINIO_CALLHOME_ENABLE=off \
    minio server --quiet --address 127.0.0.1:9000 "$work/bucket" >>"$work/bucket.log" 2>&1 &
  bucket=$!
  eventually curl -sf --noproxy '*' http://127.0.0.1:9000/minio/health/cluster
}

stop_bucket() {
  kill "$bucket"
  wait "$bucket" || true
}

create_services() {
  install -d -o postgres "$work/database"
  postgres initdb --no-sync --auth-local trust --auth-host scram-sha-256 "$work/database/data" >/dev/null
  start_database
  postgres psql -qc "create user intarsia password 'example'"
  postgres createdb --owner intarsia intarsia
  start_bucket
}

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

# The cache is much smaller than a guest's disk, so that the guest keeps needing the bucket. An empty size selects the default.
cache_size=32MiB
database_hosts=127.0.0.1
write_cluster_file() {
  example cluster.md toml | sed -E "s|^(endpoint =).*|\1 'http://127.0.0.1:9000'|; s|^(url =).*|\1 'postgresql://$database_hosts/intarsia'|
    s|^(access-key =).*|\1 'intarsia'|; s|^(secret-key =).*|\1 '$secret_key'|; s|^(password =).*|\1 'example'|
    s|^(cache-size =).*|\1 '$cache_size'|; /^cache-size = ''/d" | put "$1" /etc/intarsia/cluster.toml 600
}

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
