#!/bin/busybox sh
# shellcheck shell=dash
# The first process of a guest with two ext4 disks. Each has a SQLite database: one with a write-ahead log, one with a rollback journal.
# It prints what they contain, and then adds the same numbered rows to both. Every 20th row is large.
/bin/busybox --install /bin
mount -t devtmpfs dev /dev
for module in /modules/*; do insmod "$module"; done
until [ -e /dev/vdb ]; do sleep 1; done
mount -t ext4 /dev/vda /a
mount -t ext4 /dev/vdb /b

sql() {
  sqlite3 -bail -separator ' ' -cmd "attach '/b/db' as b; pragma main.synchronous = full; pragma b.synchronous = extra" /a/db "$@"
}

sql 'pragma main.journal_mode = wal; create table if not exists first (n integer primary key, data);
  create table if not exists b.second (n integer primary key, data)' >/dev/null
sql "select 'recovered', (select count(*) from first), (select count(*) from second), group_concat(integrity_check) from pragma_integrity_check"

number=$(sql 'select count(*) from second')
while :; do
  number=$((number + 1))
  for table in first second; do
    echo "insert or ignore into $table values ($number, randomblob(iif($number % 20, 3000, 1500000)));"
  done
  echo "select 'confirmed', $number;"
done | sql
