-- The records that were lost for good. This runs when repair declares the first one lost.

CREATE TABLE lost_record (
  number BIGINT NOT NULL PRIMARY KEY,
  accepted BOOLEAN NOT NULL,
  row_check BIGINT NOT NULL
);

PRAGMA user_version = 7;
