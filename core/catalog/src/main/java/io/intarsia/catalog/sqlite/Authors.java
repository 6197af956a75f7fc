package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CanonicalRow;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.RecordAuthor;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The table {@code author}, which is created with the first record that has an author. */
final class Authors {
  static final String SELECT = "SELECT record_number, name, made_millis, row_check FROM author ";

  private Authors() {}

  static @Nullable RecordAuthor find(Database database, long recordNumber) throws CatalogException {
    if (!Schema.hasDetails(database)) {
      return null;
    }
    try (Rows rows = database.query(SELECT + "WHERE record_number = ?", recordNumber)) {
      return rows.next() ? read(rows) : null;
    }
  }

  /** Returns 1 if any record has no author, and thus no time. */
  static long firstSince(Database database, Instant time, long lastRecord) throws CatalogException {
    if (!Schema.hasDetails(database)
        || database.number("SELECT COUNT(*) FROM author") < lastRecord) {
      return 1;
    }
    return database.number(
        "SELECT COALESCE(MIN(+record_number), ?) FROM author WHERE made_millis / 1000 >= ?",
        lastRecord + 1,
        time.getEpochSecond());
  }

  static void insert(Database database, long recordNumber, RecordAuthor author)
      throws CatalogException {
    database.updateOne(
        "INSERT INTO author VALUES (?, ?, ?, ?)",
        recordNumber,
        new Sealed(context(recordNumber), author.name()),
        author.at().toEpochMilli(),
        database.check(CanonicalRow.author(recordNumber, author)));
  }

  static CanonicalRow readCanonical(Rows rows) throws CatalogException {
    return CanonicalRow.author(rows.integer(1), read(rows));
  }

  private static RecordAuthor read(Rows rows) throws CatalogException {
    long number = rows.integer(1);
    RecordAuthor author = new RecordAuthor(rows.sealed(2, context(number)), rows.time(3));
    rows.requireCheck(4, CanonicalRow.author(number, author));
    return author;
  }

  private static String context(long recordNumber) {
    return "author.name/" + recordNumber;
  }
}
