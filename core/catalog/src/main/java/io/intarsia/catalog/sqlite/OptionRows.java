package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CanonicalRow;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.SavedOptions;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The table {@code patch_options}. It is not among the details, which every list reads. */
final class OptionRows {
  static final String SELECT = "SELECT image_id, value, row_check FROM patch_options ";

  private OptionRows() {}

  static boolean exist(Database database) throws CatalogException {
    return Schema.CURRENT.number(database) >= Schema.ATTEMPTS
        && database.number("SELECT COALESCE(MAX(image_id), 0) FROM patch_options") > 0;
  }

  static @Nullable SavedOptions find(Database database, long image) throws CatalogException {
    List<SavedOptions> found =
        Schema.CURRENT.number(database) < Schema.ATTEMPTS
            ? List.of()
            : database.list(OptionRows::read, SELECT + "WHERE image_id = ?", image);
    return found.isEmpty() ? null : found.getFirst();
  }

  static void put(Database database, long image, SavedOptions options) throws CatalogException {
    Schema.CURRENT.migrate(database, Schema.ATTEMPTS);
    String value = Base64.getEncoder().encodeToString(options.encode());
    database.updateOne(
        "INSERT OR REPLACE INTO patch_options VALUES (?, ?, ?)",
        image,
        new Sealed(context(image), value),
        database.check(CanonicalRow.patchOptions(image, value)));
  }

  static CanonicalRow readCanonical(Rows rows) throws CatalogException {
    CanonicalRow line = CanonicalRow.patchOptions(rows.integer(1), value(rows));
    rows.requireCheck(3, line);
    return line;
  }

  private static SavedOptions read(Rows rows) throws CatalogException {
    readCanonical(rows);
    try {
      return SavedOptions.decode(Base64.getDecoder().decode(value(rows)));
    } catch (IllegalArgumentException e) {
      throw rows.damaged("the saved options of an image are invalid");
    }
  }

  private static String value(Rows rows) throws CatalogException {
    return rows.sealed(2, context(rows.integer(1)));
  }

  private static String context(long image) {
    return "patch_options.value/" + image;
  }
}
