-- Who made a record, and what people said about an image. This runs when the first record says who made it: older
-- programs can use the catalog until then.

CREATE TABLE author (
  record_number BIGINT NOT NULL PRIMARY KEY,
  name TEXT NOT NULL,
  made_millis BIGINT NOT NULL,
  row_check BIGINT NOT NULL
);

CREATE TABLE image_detail (
  image_id BIGINT NOT NULL REFERENCES image (id),
  kind TEXT NOT NULL,
  name TEXT NOT NULL,
  value TEXT NOT NULL,
  row_check BIGINT NOT NULL,
  PRIMARY KEY (image_id, kind, name)
);

PRAGMA user_version = 5;
