package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CatalogException;

/** All checks of a catalog that do not need the records. */
final class Integrity {
  private Integrity() {}

  static void check(Database database) throws CatalogException {
    try (Rows rows = database.query("PRAGMA integrity_check(1)")) {
      if (!rows.next()) {
        throw database.damaged("the integrity check could not be run");
      }
      String found = rows.text(1);
      if (!"ok".equals(found)) {
        throw database.damaged(found);
      }
    }
    try (Rows rows = database.query("PRAGMA foreign_key_check")) {
      if (rows.next()) {
        throw database.damaged("foreign key violation in table " + rows.text(1));
      }
    }
    try (Dump dump = new Dump(database)) {
      while (dump.next() != null) {
        // Reading a row verifies it.
      }
    }
    Digests.verify(database);
  }
}
