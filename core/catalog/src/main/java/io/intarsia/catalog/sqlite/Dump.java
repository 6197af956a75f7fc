package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CanonicalRow;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.VersionId;
import org.jspecify.annotations.Nullable;

/** A snapshot of all rows derived from records, in canonical order, with verified checksums. */
final class Dump implements Catalog.RowCursor {
  private enum Table {
    APPLIED("SELECT last_record, row_check FROM applied ORDER BY id"),
    IMAGE(Images.SELECT_ROWS + "ORDER BY id"),
    CHOSEN_DEFAULT(Images.SELECT_DEFAULTS + "ORDER BY image_id"),
    VERSION(""), // the query is that of Versions.cursor
    FILE_SYSTEM(FileSystems.SELECT + FileSystems.ORDER),
    LIVE_IMAGE(LiveRows.SELECT + "ORDER BY id"),
    RECORD(Records.SELECT + "ORDER BY number"),
    AUTHOR(Authors.SELECT + "ORDER BY record_number"),
    IMAGE_DETAIL(DetailRows.SELECT + DetailRows.ORDER);

    private final String sql;

    Table(String sql) {
      this.sql = sql;
    }
  }

  private static final String NO_ROWS = "SELECT 1 LIMIT 0";
  private static final Table[] TABLES = Table.values();

  private final Database database;
  private int table;
  private @Nullable Rows rows;

  Dump(Database database) throws CatalogException {
    this.database = database;
    database.execute("BEGIN");
  }

  @Override
  public @Nullable String next() throws CatalogException {
    while (table < TABLES.length) {
      if (rows == null) {
        rows = open(TABLES[table]);
      }
      if (rows.next()) {
        return line(TABLES[table], rows).toString();
      }
      rows.close();
      rows = null;
      table++;
    }
    return null;
  }

  private Rows open(Table next) throws CatalogException {
    return switch (next) {
      case VERSION -> Versions.cursor(database, "ORDER BY v.image_id, v.number");
      case LIVE_IMAGE -> database.query(LiveRows.exist(database) ? next.sql : NO_ROWS);
      case AUTHOR, IMAGE_DETAIL -> database.query(Schema.hasDetails(database) ? next.sql : NO_ROWS);
      default -> database.query(next.sql);
    };
  }

  private static CanonicalRow line(Table table, Rows rows) throws CatalogException {
    return switch (table) {
      case APPLIED -> checked(rows, 2, CanonicalRow.applied(rows.integer(1)));
      case IMAGE -> Images.readRow(rows).canonical();
      case CHOSEN_DEFAULT -> checked(rows, 3, CanonicalRow.chosenDefault(id(rows)));
      case VERSION -> CanonicalRow.version(Versions.read(rows));
      case FILE_SYSTEM -> {
        VersionId id = id(rows);
        yield CanonicalRow.fileSystem(id, FileSystems.read(rows, id));
      }
      case LIVE_IMAGE -> CanonicalRow.live(LiveRows.read(rows));
      case RECORD -> Records.readLine(rows);
      case AUTHOR -> Authors.readLine(rows);
      case IMAGE_DETAIL -> DetailRows.readLine(rows);
    };
  }

  private static VersionId id(Rows rows) throws CatalogException {
    return Versions.id(rows, rows.integer(1), rows.integer(2));
  }

  private static CanonicalRow checked(Rows rows, int column, CanonicalRow line)
      throws CatalogException {
    rows.requireCheck(column, line);
    return line;
  }

  @Override
  public void close() throws CatalogException {
    if (rows != null) {
      rows.close();
    }
    database.execute("COMMIT");
  }
}
