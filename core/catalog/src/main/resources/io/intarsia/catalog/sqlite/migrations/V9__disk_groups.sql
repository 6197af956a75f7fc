-- This runs with the first record that groups or resizes live images. It makes older programs, which might commit or
-- move a part of a VM, refuse the catalog.

CREATE TABLE live_group (
  live_id BIGINT NOT NULL PRIMARY KEY,
  record_number BIGINT NOT NULL,
  row_check BIGINT NOT NULL
);

PRAGMA user_version = 9;
