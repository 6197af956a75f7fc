-- Live images. This runs when the first one is made: older programs can use the catalog until then.

CREATE TABLE live_image (
  id BIGINT NOT NULL PRIMARY KEY,
  name TEXT NOT NULL UNIQUE,
  owner TEXT NOT NULL,
  created_millis BIGINT NOT NULL,
  virtual_bytes BIGINT NOT NULL,
  base_image_id BIGINT,
  base_number BIGINT,
  base_manifest BLOB,
  base_disk BIGINT,
  first_layer BIGINT NOT NULL,
  row_check BIGINT NOT NULL,
  FOREIGN KEY (base_image_id, base_number) REFERENCES version (image_id, number),
  CHECK ((base_image_id IS NULL) = (base_number IS NULL)),
  CHECK ((base_image_id IS NULL) = (base_manifest IS NULL)),
  CHECK ((base_image_id IS NULL) = (base_disk IS NULL))
);

PRAGMA user_version = 4;
