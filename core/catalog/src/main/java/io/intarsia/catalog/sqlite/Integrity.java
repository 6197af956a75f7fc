package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CatalogException;

/** All checks of a catalog that do not need the records. */
final class Integrity {
  private Integrity() {}

  /** Checks all that a comparison with an intact catalog does not cover. */
  static void checkStructure(Database database) throws CatalogException {
    try (Rows rows = database.query("PRAGMA integrity_check(1)")) {
      if (!rows.next()) {
        throw database.damaged("the integrity check could not be run");
      }
      String found = rows.text(1);
      if (!"ok".equals(found)) {
        throw database.damaged(found);
      }
    }
    Digests.verify(database);
  }

  static void check(Database database) throws CatalogException {
    checkStructure(database);
    try (Rows rows = database.query("PRAGMA foreign_key_check")) {
      if (rows.next()) {
        throw database.damaged("foreign key violation in table " + rows.text(1));
      }
    }
    // A schema number that is too low would hide tables from the dump, and from all queries.
    requireAbsentBefore(database, Schema.LIVE_IMAGES, "live_image");
    requireAbsentBefore(database, Schema.DETAILS, "image_detail");
    requireAbsentBefore(database, Schema.LOSSES, "lost_record");
    requireAbsentBefore(database, Schema.STATUSES, "version_status");
    requireAbsentBefore(database, Schema.GROUPS, "live_group");
    requireAbsentBefore(database, Schema.ATTEMPTS, "patch_attempt");
    requireAbsentBefore(database, Schema.ATTEMPTS, "patch_options");
    try (Dump dump = new Dump(database)) {
      while (dump.next() != null) {
        // Reading a row verifies it.
      }
    }
    VersionSummaries.verify(database);
  }

  private static void requireAbsentBefore(Database database, int schema, String table)
      throws CatalogException {
    if (database.inSnapshot(
        () ->
            Schema.CURRENT.number(database) < schema
                && database.number("SELECT COUNT(*) FROM sqlite_master WHERE name = ?", table)
                    > 0)) {
      throw database.damaged("the schema version is older than the table " + table);
    }
  }
}
