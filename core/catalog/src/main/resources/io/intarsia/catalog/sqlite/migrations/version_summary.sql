-- Derived from the table version. This is not a numbered migration, so older programs keep using the catalog, and
-- the triggers keep the table current when they write to it.

CREATE INDEX version_present ON version (image_id, number) WHERE removed_millis IS NULL;
CREATE INDEX version_manifest ON version (manifest);

CREATE TABLE version_summary (
  image_id BIGINT NOT NULL PRIMARY KEY,
  versions BIGINT NOT NULL,
  stamp BIGINT NOT NULL,
  row_check BIGINT NOT NULL
);

CREATE TRIGGER version_inserted AFTER INSERT ON version BEGIN
  INSERT INTO version_summary SELECT NEW.image_id, 0, 0, 0
    WHERE NOT EXISTS (SELECT 1 FROM version_summary WHERE image_id = NEW.image_id);
  UPDATE version_summary
    SET versions = versions + 1,
      stamp = stamp + NEW.manifest_record_number * NEW.manifest_record_number % 2147483647,
      row_check = row_check + 1 + NEW.manifest_record_number * NEW.manifest_record_number % 2147483647
    WHERE image_id = NEW.image_id AND NEW.removed_millis IS NULL;
END;

CREATE TRIGGER version_updated AFTER UPDATE ON version BEGIN
  INSERT INTO version_summary SELECT NEW.image_id, 0, 0, 0
    WHERE NOT EXISTS (SELECT 1 FROM version_summary WHERE image_id = NEW.image_id);
  UPDATE version_summary
    SET versions = versions - 1,
      stamp = stamp - OLD.manifest_record_number * OLD.manifest_record_number % 2147483647,
      row_check = row_check - 1 - OLD.manifest_record_number * OLD.manifest_record_number % 2147483647
    WHERE image_id = OLD.image_id AND OLD.removed_millis IS NULL;
  UPDATE version_summary
    SET versions = versions + 1,
      stamp = stamp + NEW.manifest_record_number * NEW.manifest_record_number % 2147483647,
      row_check = row_check + 1 + NEW.manifest_record_number * NEW.manifest_record_number % 2147483647
    WHERE image_id = NEW.image_id AND NEW.removed_millis IS NULL;
END;

CREATE TRIGGER version_deleted AFTER DELETE ON version BEGIN
  UPDATE version_summary
    SET versions = versions - 1,
      stamp = stamp - OLD.manifest_record_number * OLD.manifest_record_number % 2147483647,
      row_check = row_check - 1 - OLD.manifest_record_number * OLD.manifest_record_number % 2147483647
    WHERE image_id = OLD.image_id AND OLD.removed_millis IS NULL;
END;
