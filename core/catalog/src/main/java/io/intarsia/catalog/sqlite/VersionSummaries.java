package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CatalogException;
import java.util.List;

/**
 * The table {@code version_summary} and the indexes that keep queries independent of the number of
 * versions. SQLite maintains them itself, also for older releases, so they need no schema number.
 * Queries give the same results without them.
 */
final class VersionSummaries {
  static final String TABLE = "version_summary";

  /** An index that older releases did not create along with the table. */
  private static final String BY_DATE = "version_created";

  /** Computes the rows of the table from the versions. */
  private static final String COMPUTE =
      """
      SELECT image_id, versions, stamp, versions + stamp AS row_check FROM
        (SELECT image_id, COUNT(*) AS versions,
            SUM(manifest_record_number * manifest_record_number % 2147483647) AS stamp
          FROM version WHERE removed_millis IS NULL GROUP BY image_id)\
      """;

  private VersionSummaries() {}

  /** The present versions of an image: their number, and a value that changes with them. */
  record Summary(long imageId, long versions, long stamp) {}

  /** Adds the table and indexes if they are missing and the catalog can be written. */
  static void create(Database database) {
    try {
      if (!exists(database) || !exists(database, BY_DATE)) {
        database.writing(() -> {
          if (!exists(database)) {
            database.execute(Schema.CURRENT.script("version_summary.sql"));
            database.execute("INSERT INTO version_summary " + COMPUTE);
          }
          database.execute(
              "CREATE INDEX IF NOT EXISTS "
                  + BY_DATE
                  + " ON version (image_id, created_millis, number) WHERE removed_millis IS NULL");
          return true;
        });
      }
    } catch (CatalogException e) {
      return; // repair and gc must be able to open a damaged catalog, or one on a full disk
    }
  }

  private static boolean exists(Database database) throws CatalogException {
    return exists(database, TABLE);
  }

  private static boolean exists(Database database, String name) throws CatalogException {
    return database.number("SELECT COUNT(*) FROM sqlite_master WHERE name = ?", name) > 0;
  }

  /** The table, or a subquery with the same rows, for a FROM clause. */
  static String source(Database database) throws CatalogException {
    return exists(database) ? TABLE : "(" + COMPUTE + ")";
  }

  /** The summaries of the images that have a present version, by image ID. */
  static List<Summary> all(Database database) throws CatalogException {
    return select(database, source(database));
  }

  private static List<Summary> select(Database database, String source) throws CatalogException {
    return database.list(
        rows -> read(rows, rows.integer(1), 2),
        "SELECT image_id, versions, stamp, row_check FROM "
            + source
            + " WHERE versions <> 0 OR row_check <> 0 ORDER BY image_id");
  }

  /** Reads {@code versions}, {@code stamp} and {@code row_check}, starting at a column. */
  static Summary read(Rows rows, long imageId, int column) throws CatalogException {
    Summary summary = new Summary(imageId, rows.integer(column), rows.integer(column + 1));
    if (summary.versions + summary.stamp != rows.integer(column + 2)) {
      throw rows.damaged("checksum mismatch in the version count of image " + imageId);
    }
    return summary;
  }

  static void verify(Database database) throws CatalogException {
    if (!database.inSnapshot(() -> all(database).equals(select(database, "(" + COMPUTE + ")")))) {
      throw database.damaged("the version counts do not match the versions");
    }
  }
}
