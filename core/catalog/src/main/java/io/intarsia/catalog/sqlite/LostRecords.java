package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.CanonicalRow;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ImageDetails;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The table {@code lost_record}, which is created when the first record is declared lost, and the
 * precautions that follow from it. Specified in docs/internals/formats/catalog.md.
 */
final class LostRecords {
  static final String SELECT =
      "SELECT number, accepted, row_check FROM lost_record ORDER BY number";

  /** No user or group has a colon in its name. */
  private static final String HELD = "held:";

  private record Row(long number, boolean isAccepted) {}

  private LostRecords() {}

  private static List<Row> all(Database database) throws CatalogException {
    return Schema.CURRENT.number(database) < Schema.LOSSES
        ? List.of()
        : database.list(LostRecords::read, SELECT);
  }

  private static Row read(Rows rows) throws CatalogException {
    Row row = new Row(rows.integer(1), rows.flag(2));
    rows.requireCheck(3, CanonicalRow.lostRecord(row.number(), row.isAccepted()));
    return row;
  }

  static CanonicalRow readCanonical(Rows rows) throws CatalogException {
    Row row = read(rows);
    return CanonicalRow.lostRecord(row.number(), row.isAccepted());
  }

  static boolean exist(Database database) throws CatalogException {
    return !all(database).isEmpty();
  }

  static List<Long> unaccepted(Database database) throws CatalogException {
    return all(database).stream().filter(row -> !row.isAccepted()).map(Row::number).toList();
  }

  static void insert(Database database, long number) throws CatalogException {
    Schema.CURRENT.migrate(database, Schema.LOSSES);
    database.updateOne(
        "INSERT INTO lost_record VALUES (?, ?, ?)",
        number,
        false,
        database.check(CanonicalRow.lostRecord(number, false)));
  }

  static void accept(Database database, List<Long> numbers) throws CatalogException {
    Schema.CURRENT.migrate(database, Schema.LOSSES);
    for (long number : numbers) {
      database.update(
          "UPDATE lost_record SET accepted = ?, row_check = ? WHERE number = ?",
          true,
          database.check(CanonicalRow.lostRecord(number, true)),
          number);
    }
  }

  /** How many image IDs after the highest known one may have been used by lost records. */
  static long imageIdsToSkip(Database database) throws CatalogException {
    List<Row> lost = all(database);
    return lost.isEmpty()
        ? 0
        : countAfter(
            lost, firstRecord(database, database.number("SELECT COALESCE(MAX(id), 0) FROM image")));
  }

  /** How many version numbers after an image's highest may have been used by lost records. */
  static long versionNumbersToSkip(Database database, long imageId) throws CatalogException {
    List<Row> lost = all(database);
    if (lost.isEmpty()) {
      return 0;
    }
    if (Images.row(database, imageId) == null) {
      return unaccepted(database).size(); // it may have the name of a lost image
    }
    return countAfter(
        lost,
        database.number(
            "SELECT COALESCE(MAX(record_number), 0) FROM version WHERE image_id = ?", imageId));
  }

  private static long countAfter(List<Row> lost, long record) {
    return lost.stream().filter(row -> row.number() > record).count();
  }

  private static long firstRecord(Database database, long imageId) throws CatalogException {
    return database.number(
        "SELECT COALESCE(MIN(record_number), 0) FROM version WHERE image_id = ?", imageId);
  }

  /**
   * Suspends the owner and the grants of each image that is older than an unaccepted loss, which
   * may have been a revocation. Every permission check sees the images only in this form.
   */
  static void hold(Database database, List<Image> images) throws CatalogException {
    List<Long> lost = unaccepted(database);
    for (int i = 0; i < images.size() && !lost.isEmpty(); i++) {
      Image image = images.get(i);
      // Images of internal services, which begin with a dot, have neither.
      if (!image.name().startsWith(".") && firstRecord(database, image.id()) < lost.getLast()) {
        images.set(i, held(image));
      }
    }
  }

  private static Image held(Image image) {
    ImageDetails details = image.details();
    Map<String, AccessRight> access = new HashMap<>();
    details.access().forEach((subject, right) -> access.put(HELD + subject, right));
    return new Image(
        image.id(),
        image.name(),
        HELD + image.owner(),
        image.created(),
        image.chosenDefault(),
        image.locked(),
        image.versionCount(),
        image.newestVersion(),
        new ImageDetails(
            access,
            details.description(),
            details.labels(),
            details.lock(),
            details.protectedVersions()));
  }
}
