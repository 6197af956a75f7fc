-- This runs with the first record that has a status or an automatic pin. It makes older programs, which might release a
-- rejected version, refuse the catalog.

CREATE TABLE version_status (
  image_id BIGINT NOT NULL,
  number BIGINT NOT NULL,
  value TEXT NOT NULL,
  row_check BIGINT NOT NULL,
  PRIMARY KEY (image_id, number),
  FOREIGN KEY (image_id, number) REFERENCES version (image_id, number)
);

PRAGMA user_version = 8;
