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
-- The journals of live images, specified in docs/internals/formats/journal.md.
create table if not exists intarsia_journal (
  live bigint primary key,
  writer bigint not null default 0,
  timeline bigint not null default 0,
  fenced boolean not null default false,
  first_entry bigint not null default 0,
  end_entry bigint not null default 0,
  next_entry bigint not null default 1,
  disk_bytes bigint not null default 0,
  bytes bigint not null default 0,
  at timestamptz not null default now(),
  waited bigint not null default 0,
  waited_at timestamptz not null default now()
) with (fillfactor = 10);
create table if not exists intarsia_journal_entry (
  live bigint not null,
  number bigint not null,
  layer integer not null,
  size integer not null,
  bytes bytea not null,
  object text not null,
  primary key (live, number)
);
-- Entries are already compressed.
alter table intarsia_journal_entry alter column bytes set storage external;
-- The server keeps the plans of a function, whereas a pooler would lose a prepared statement.
-- A repeated call updates the head again, so that it too waits for a synchronous standby.
-- The lock timeout keeps repeated calls from piling up behind one that waits for that standby.
create or replace function intarsia_append(
  a_live bigint, a_writer bigint, a_number bigint, a_layer integer, a_size integer,
  a_bytes bytea, a_object text, a_first bigint, a_disk_bytes bigint
) returns boolean language plpgsql set search_path from current set lock_timeout = '2s' as $$
begin
  if current_setting('synchronous_commit') in ('off', 'local') then
    perform set_config('synchronous_commit', 'on', true);
  end if;
  perform intarsia_checked();
  update intarsia_journal set
    next_entry = a_number + 1,
    bytes = bytes + case when next_entry = a_number then a_size else 0 end,
    first_entry = case when a_first > 0 then a_first else first_entry end,
    end_entry = case when a_first > 0 then a_number + 1 else end_entry end,
    at = case when a_first > 0 then now() else at end,
    disk_bytes = a_disk_bytes
  where live = a_live and writer = a_writer and not fenced and next_entry - a_number in (0, 1)
    and timeline = (select timeline from intarsia_log);
  if not found then
    return false;
  end if;
  insert into intarsia_journal_entry values (a_live, a_number, a_layer, a_size, a_bytes, a_object)
    on conflict do nothing;
  return true;
end $$;
