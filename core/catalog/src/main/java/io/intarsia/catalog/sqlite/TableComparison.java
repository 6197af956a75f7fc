package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CatalogException;
import java.nio.file.Path;
import java.util.List;

/** Compares two catalogs inside SQLite, which is much faster than comparing their dumps. */
final class TableComparison {
  private static final String DERIVED_FROM_RECORDS =
      "SELECT name FROM %s.sqlite_master WHERE type = 'table' AND name NOT IN ('origin', 'digest') ORDER BY name";

  private TableComparison() {}

  /** Whether a file has the same rows, including their checksums. */
  static boolean areEqual(Database database, Path file) throws CatalogException {
    database.update("ATTACH DATABASE ? AS other", file.toAbsolutePath().toString());
    try {
      return database.inSnapshot(() -> areEqual(database));
    } finally {
      database.execute("DETACH DATABASE other");
    }
  }

  private static boolean areEqual(Database database) throws CatalogException {
    List<String> tables = tables(database, "main");
    boolean isEqual =
        tables.equals(tables(database, "other"))
            && database.number("PRAGMA main.user_version")
                == database.number("PRAGMA other.user_version");
    for (String table : tables) {
      isEqual = isEqual && isEqual(database, table);
    }
    return isEqual;
  }

  private static List<String> tables(Database database, String schema) throws CatalogException {
    return database.list(rows -> rows.text(1), DERIVED_FROM_RECORDS.formatted(schema));
  }

  private static boolean isEqual(Database database, String table) throws CatalogException {
    // The plus sign keeps SQLite from choosing any index but the primary key.
    List<String> conditions =
        database.list(
            rows ->
                (rows.integer(2) > 0 ? "b.%s = a.%1$s" : "+b.%s IS +a.%1$s")
                    .formatted(rows.text(1)),
            "SELECT name, pk FROM pragma_table_info(?, 'main')",
            table);
    String unmatched =
        "SELECT COUNT(*) FROM main.%s a WHERE NOT EXISTS (SELECT 1 FROM other.%1$s b WHERE %2$s)"
            .formatted(table, String.join(" AND ", conditions));
    return database.number("SELECT COUNT(*) FROM main." + table)
            == database.number("SELECT COUNT(*) FROM other." + table)
        && database.number(unmatched) == 0;
  }
}
