-- This runs with the first attempt or saved option of patch. It makes older programs, which cannot read the statuses that follow,
-- refuse the catalog.

CREATE TABLE patch_attempt (
  image_id BIGINT NOT NULL REFERENCES image (id),
  id TEXT NOT NULL,
  record_number BIGINT NOT NULL,
  value TEXT NOT NULL,
  row_check BIGINT NOT NULL,
  PRIMARY KEY (image_id, id)
);

CREATE INDEX patch_attempt_latest ON patch_attempt (image_id, record_number);

CREATE TABLE patch_options (
  image_id BIGINT NOT NULL PRIMARY KEY REFERENCES image (id),
  value TEXT NOT NULL,
  row_check BIGINT NOT NULL
);

PRAGMA user_version = 10;
