# shellcheck shell=bash
# Sourced by tests that need PostgreSQL and MinIO, which are this machine's. Needs root.
#
# A test runs in its own namespaces, where loopback is the only network, and which end with it. So do its directories $work and $cgroup.
set -Eeuo pipefail
guides=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../../docs/guides" && pwd -P)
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

step() { echo "${0##*/}: $SECONDS s: $*"; }

fail() {
  step "FAILED: $*" >&2
  exit 1
}

trap 'fail "line $LINENO, called from lines ${BASH_LINENO[*]}"' ERR
trap 'exit 130' INT TERM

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

standby=$work/standby standby_address=127.0.0.2
is_replicating() { [ "$(postgres psql -Atc 'select sync_state from pg_stat_replication')" = sync ]; }

# The standby inherits the primary's settings, as it does when an administrator creates it in this way.
create_standby() {
  postgres psql -q -c "alter system set synchronous_standby_names = 'db2'" -c 'select pg_reload_conf()' >/dev/null
  install -d -o postgres "$standby"
  postgres pg_basebackup --pgdata "$standby/data" --write-recovery-conf --checkpoint fast --no-sync
  echo "cluster_name = 'db2'" >>"$standby/data/postgresql.auto.conf"
  start_postgres "$standby" $standby_address
  eventually is_replicating
}

# No process gets to finish a transaction, or to send more of the write-ahead log.
kill_primary() {
  local postmaster
  postmaster=$(head -n 1 "$work/database/data/postmaster.pid")
  kill -STOP "$postmaster"
  pkill -KILL --parent "$postmaster"
  kill -KILL "$postmaster"
}

promote_standby() { example cluster.md sql | postgres psql -q --host "$standby" --set ON_ERROR_STOP=1 >/dev/null; }

# cluster_file: prints the guide's file, with these services. An empty cache size selects the default.
cache_size=
database_hosts=127.0.0.1
cluster_file() {
  example cluster.md toml | sed -E "s|^(endpoint =).*|\1 'http://127.0.0.1:9000'|; s|^(url =).*|\1 'postgresql://$database_hosts/intarsia'|
    s|^(access-key =).*|\1 'intarsia'|; s|^(secret-key =).*|\1 '$secret_key'|; s|^(password =).*|\1 'example'|
    s|^(cache-size =).*|\1 '$cache_size'|; /^cache-size = ''/d"
}
