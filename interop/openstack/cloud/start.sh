#!/bin/bash
# start.sh SERVICE...: creates the databases, and starts Keystone and these services. Runs in the cloud's system.
set -euo pipefail
cd -- "$(dirname -- "$0")"
. ./wait.sh

# daemon NAME [COMMAND...]: the default command is NAME.
daemon() {
  [ $# -gt 1 ] || set -- "$1" "$1"
  setsid "${@:2}" >"/var/log/cloud/$1.log" 2>&1 </dev/null &
  echo $! >"/run/cloud/$1.pid"
}

has_rows() {
  mariadb -Ne "select id from $1" | grep .
}

start_database() {
  install -d -o mysql /run/mysqld
  daemon mariadb mariadbd --user=mysql --skip-networking --innodb-flush-log-at-trx-commit=0 --debug-no-sync
  await mariadb -e 'select 1'
  printf 'create database %s character set utf8mb3;' keystone glance placement nova nova_api nova_cell0 cinder | mariadb
}

start_keystone() {
  keystone-manage db_sync
  keystone-manage fernet_setup --keystone-user root --keystone-group root
  keystone-manage bootstrap --bootstrap-password "$OS_PASSWORD" --bootstrap-region-id RegionOne --bootstrap-{public,internal}-url="$OS_AUTH_URL"
  daemon keystone ./wsgi.py 5000 keystone.server.wsgi:initialize_public_application
  await listens 5000
  ./catalog.py
  touch /run/cloud/catalog
}

await_keystone_and_rabbitmq() {
  await test -e /run/cloud/catalog
  await listens 5672
}

start_glance() {
  glance-manage db_sync
  daemon glance-api
  await listens 9292
}

start_nova() {
  daemon virtlogd
  daemon libvirtd
  daemon neutron ./wsgi.py 9696 no_networks:application
  daemon placement ./wsgi.py 8778 placement.wsgi:init_application
  nova-manage api_db sync
  nova-manage cell_v2 map_cell0 --database_connection 'mysql+pymysql://root@/nova_cell0?unix_socket=/run/mysqld/mysqld.sock'
  nova-manage cell_v2 create_cell
  nova-manage db sync
  await_keystone_and_rabbitmq
  await listens 8778
  for service in nova-{conductor,scheduler,api,compute}; do daemon "$service"; done
  await listens 8774
  await has_rows placement.inventories
  await has_rows nova_api.host_mappings
  openstack flavor create --ram 256 --disk 1 --vcpus 1 small
}

start_cinder() {
  # The NFS driver does not mount a share whose mount point is already in use.
  mount --mkdir -t tmpfs volumes "/srv/volumes/$(printf %s "$(</etc/cinder/nfs_shares)" | md5sum | cut -c 1-32)"
  cinder-manage db sync
  await_keystone_and_rabbitmq
  for service in cinder-{scheduler,api,volume}; do daemon "$service"; done
  await listens 8776
}

mkdir /run/cloud
./launchers.py
./configure.sh
start_database
daemon rabbitmq env RABBITMQ_NODENAME=rabbit@localhost RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS='+S 1 +sbwt none' /usr/lib/rabbitmq/bin/rabbitmq-server
starting=()
for service in keystone "$@"; do
  "start_$service" &
  starting+=($!)
done
for job in "${starting[@]}"; do wait "$job"; done
