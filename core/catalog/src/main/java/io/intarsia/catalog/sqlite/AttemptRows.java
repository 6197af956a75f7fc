package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CanonicalRow;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.VersionStatusCodec;
import java.util.Base64;
import java.util.List;

/** The table {@code patch_attempt}, which is created with the first attempt. */
final class AttemptRows {
  static final String SELECT =
      "SELECT image_id, id, record_number, value, row_check FROM patch_attempt ";

  private AttemptRows() {}

  static List<PatchAttempt> latest(Database database, long image, long limit)
      throws CatalogException {
    return Schema.CURRENT.number(database) < Schema.ATTEMPTS
        ? List.of()
        : database.list(
            AttemptRows::read,
            SELECT + "WHERE image_id = ? ORDER BY record_number DESC LIMIT ?",
            image,
            limit);
  }

  static void put(Database database, long image, long recordNumber, PatchAttempt attempt)
      throws CatalogException {
    Schema.CURRENT.migrate(database, Schema.ATTEMPTS);
    String value = Base64.getEncoder().encodeToString(VersionStatusCodec.encodeAttempt(attempt));
    database.updateOne(
        "INSERT OR REPLACE INTO patch_attempt VALUES (?, ?, ?, ?, ?)",
        image,
        attempt.id(),
        recordNumber,
        new Sealed(context(image, attempt.id()), value),
        database.check(CanonicalRow.patchAttempt(image, attempt.id(), recordNumber, value)));
  }

  static CanonicalRow readCanonical(Rows rows) throws CatalogException {
    CanonicalRow line =
        CanonicalRow.patchAttempt(rows.integer(1), rows.text(2), rows.integer(3), value(rows));
    rows.requireCheck(5, line);
    return line;
  }

  private static PatchAttempt read(Rows rows) throws CatalogException {
    readCanonical(rows);
    try {
      return VersionStatusCodec.decodeAttempt(Base64.getDecoder().decode(value(rows)));
    } catch (IllegalArgumentException e) {
      throw rows.damaged("an attempt of patch is invalid");
    }
  }

  private static String value(Rows rows) throws CatalogException {
    return rows.sealed(4, context(rows.integer(1), rows.text(2)));
  }

  private static String context(long image, String id) {
    return "patch_attempt.value/" + image + "/" + id;
  }
}
