package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CanonicalRow;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.VersionId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A snapshot of all rows derived from records, in canonical order, with verified checksums. */
final class Dump implements Catalog.RowCursor {
  /** A table that exists from the given schema on. */
  private record Table(int since, String sql, Database.RowReader<CanonicalRow> line) {}

  private static final List<Table> TABLES =
      List.of(
          new Table(
              1,
              "SELECT last_record, row_check FROM applied ORDER BY id",
              rows -> checked(rows, 2, CanonicalRow.applied(rows.integer(1)))),
          new Table(
              1, Images.SELECT_ROWS + "ORDER BY id", rows -> Images.readRow(rows).canonical()),
          new Table(
              1,
              Images.SELECT_DEFAULTS + "ORDER BY image_id",
              rows -> checked(rows, 3, CanonicalRow.chosenDefault(id(rows)))),
          new Table(
              1,
              Versions.SELECT + "ORDER BY v.image_id, v.number",
              rows -> CanonicalRow.version(Versions.read(rows))),
          new Table(
              1,
              FileSystems.SELECT + FileSystems.ORDER,
              rows -> CanonicalRow.fileSystem(id(rows), FileSystems.read(rows, id(rows)))),
          new Table(
              Schema.LIVE_IMAGES,
              LiveRows.SELECT + "ORDER BY id",
              rows -> CanonicalRow.live(LiveRows.read(rows))),
          new Table(1, Records.SELECT + "ORDER BY number", Records::readCanonical),
          new Table(
              Schema.DETAILS, Authors.SELECT + "ORDER BY record_number", Authors::readCanonical),
          new Table(
              Schema.DETAILS, DetailRows.SELECT + DetailRows.ORDER, DetailRows::readCanonical),
          new Table(Schema.LOSSES, LostRecords.SELECT, LostRecords::readCanonical),
          new Table(
              Schema.STATUSES,
              StatusRows.SELECT + "ORDER BY s.image_id, s.number",
              StatusRows::readCanonical),
          new Table(Schema.GROUPS, GroupRows.SELECT, GroupRows::readCanonical),
          new Table(
              Schema.ATTEMPTS,
              AttemptRows.SELECT + "ORDER BY image_id, id",
              AttemptRows::readCanonical),
          new Table(
              Schema.ATTEMPTS, OptionRows.SELECT + "ORDER BY image_id", OptionRows::readCanonical));

  private final Database database;
  private int table;
  private @Nullable Rows rows;

  Dump(Database database) throws CatalogException {
    this.database = database;
    database.execute("BEGIN");
  }

  @Override
  public @Nullable String next() throws CatalogException {
    for (; table < TABLES.size(); table++) {
      Table next = TABLES.get(table);
      if (rows == null && next.since <= Schema.CURRENT.number(database)) {
        rows = database.query(next.sql);
      }
      if (rows != null) {
        if (rows.next()) {
          return next.line.read(rows).toString();
        }
        rows.close();
        rows = null;
      }
    }
    return null;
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
