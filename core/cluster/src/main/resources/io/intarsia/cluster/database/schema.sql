-- Small values that are replaced by compare-and-set; records among them.
create table if not exists intarsia_value (
  key text collate "C" primary key,
  stamp bigint not null,
  bytes bytea not null
);
-- The blobs that exist, and the object that has the bytes of each. Objects that no row names are none of the store.
create table if not exists intarsia_blob (
  key text collate "C" primary key,
  object text not null,
  size bigint not null
);
-- Objects of deleted blobs, and from when on each may go, once no session can be reading it.
create table if not exists intarsia_deleted (
  object text primary key,
  at timestamptz not null
);
create table if not exists intarsia_lock (
  name text primary key,
  token bigint not null,
  holder bigint,
  until timestamptz
);
create table if not exists intarsia_session (
  id bigint primary key,
  epoch bigint not null,
  begun timestamptz not null,
  until timestamptz not null
);
-- Hosts that serve disks, and each other.
create table if not exists intarsia_node (
  id bigint primary key,
  address text not null,
  state text not null,
  version text not null,
  cache_bytes bigint not null,
  until timestamptz not null
);
-- One row: what nodes prove to each other that they may read this database.
create table if not exists intarsia_peer_secret (
  one boolean primary key check (one),
  bytes bytea not null
);
-- What a server on this store is, beside the nodes; and whether peers have reported a node that none of them reaches.
alter table intarsia_node add column if not exists kind text not null default 'node';
alter table intarsia_node add column if not exists unreachable boolean not null default false;
-- One row, if somebody has set it: what the filters of all nodes are made for.
create table if not exists intarsia_filter (
  one boolean primary key check (one),
  cache_bytes bigint not null,
  wrong double precision not null
);
-- The transaction that wrote each row last, so that hosts with a copy of the list ask for changes alone.
alter table intarsia_value add column if not exists change xid8 not null default pg_current_xact_id();
alter table intarsia_blob add column if not exists change xid8 not null default pg_current_xact_id();
create index if not exists intarsia_value_change on intarsia_value (change);
create index if not exists intarsia_blob_change on intarsia_blob (change);
-- Keys of deleted values and blobs, for the same hosts. Those that were away for longer fetch the whole list.
create table if not exists intarsia_gone (
  key text collate "C" primary key,
  change xid8 not null default pg_current_xact_id(),
  at timestamptz not null default now()
);
create index if not exists intarsia_gone_change on intarsia_gone (change);
create index if not exists intarsia_gone_at on intarsia_gone (at);
-- Bytes of the object; null where an older version has deleted the blob.
alter table intarsia_deleted add column if not exists size bigint;
-- Which boot and directory last used each host ID, and when it last reported all of its overlays.
create table if not exists intarsia_host (
  id bigint primary key,
  instance text not null,
  name text not null,
  seen timestamptz not null,
  reported timestamptz
);
-- The last report on each live image's uncommitted writes.
create table if not exists intarsia_overlay (
  host bigint not null,
  live bigint not null,
  instance text not null,
  layer integer not null,
  bytes bigint not null,
  open boolean not null,
  since timestamptz not null,
  at timestamptz not null,
  primary key (host, live)
);
-- Whether a node's cache has all that its open disks need.
alter table intarsia_node add column if not exists open_disks text;
-- The interval of a node's automatic commits, and how long the oldest has been due; in seconds.
alter table intarsia_node add column if not exists commit_interval bigint;
alter table intarsia_node add column if not exists commit_delay bigint;
-- The newest record format that a node or server reads. It is void once an older release has renewed 'until' alone.
alter table intarsia_node add column if not exists record_version integer;
alter table intarsia_node add column if not exists record_version_until timestamptz;
