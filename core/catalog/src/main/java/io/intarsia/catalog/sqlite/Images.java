package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CanonicalRow;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.ImageDetails;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The tables {@code image} and {@code chosen_default}. */
final class Images {
  /** The column by which images are found. */
  static final String NAME = "image.name";

  private static final String OWNER = "image.owner";
  static final String SELECT_ROWS =
      "SELECT id, name, owner, created_millis, locked, row_check FROM image i ";

  static final String SELECT_DEFAULTS = "SELECT image_id, number, row_check FROM chosen_default ";

  private static final String SELECT =
      """
      SELECT i.id, i.name, i.owner, i.created_millis, i.locked, i.row_check, d.number, d.row_check,
        (SELECT MAX(v.number) FROM version v WHERE v.image_id = i.id AND v.removed_millis IS NULL),
        COALESCE(s.versions, 0), COALESCE(s.stamp, 0), COALESCE(s.row_check, 0),
        (SELECT v.number FROM version v WHERE v.image_id = i.id AND v.removed_millis IS NULL
          ORDER BY v.created_millis DESC, v.number DESC LIMIT 1)
      FROM image i LEFT JOIN chosen_default d ON d.image_id = i.id
      """;

  private Images() {}

  /** Appends {@code rest} to the query, in which {@code image} has the alias {@code i}. */
  static List<Image> select(Database database, String rest, @Nullable Object... parameters)
      throws CatalogException {
    String join = "LEFT JOIN " + VersionSummaries.source(database) + " s ON s.image_id = i.id ";
    List<Image> images =
        database.list(rows -> read(database, rows), SELECT + join + rest, parameters);
    if (images.isEmpty()) {
      return images;
    }
    Map<Long, ImageDetails> details =
        DetailRows.select(database, images.size() == 1 ? images.getFirst().id() : null);
    images.replaceAll(image -> image.with(details.getOrDefault(image.id(), ImageDetails.NONE)));
    LostRecords.hold(database, images);
    return images;
  }

  static @Nullable Image selectOne(Database database, String rest, @Nullable Object... parameters)
      throws CatalogException {
    List<Image> images = select(database, rest, parameters);
    return images.isEmpty() ? null : images.getFirst();
  }

  private static Image read(Database database, Rows rows) throws CatalogException {
    ImageRow row = readRow(rows);
    Long number = rows.integerOrNull(7);
    if (number != null) {
      rows.requireCheck(8, CanonicalRow.chosenDefault(Versions.id(rows, row.id(), number)));
    }
    Long newest = rows.integerOrNull(9);
    long versions = VersionSummaries.read(rows, row.id(), 10).versions();
    if ((newest == null) != (versions == 0)) {
      throw rows.damaged("the version count of image " + row.id() + " is wrong");
    }
    if (newest != null
        && (!newest.equals(rows.integerOrNull(13))
            || (versions > 1 && Chronology.hasLabels(database, row.id())))) {
      for (Version version : Chronology.newest(database, row.id(), 1)) {
        newest = version.id().number();
      }
    }
    return new Image(
        row.id(),
        row.name(),
        row.owner(),
        row.created(),
        number,
        row.locked(),
        versions,
        newest,
        ImageDetails.NONE);
  }

  static ImageRow readRow(Rows rows) throws CatalogException {
    long id = rows.integer(1);
    ImageRow row =
        new ImageRow(
            id,
            rows.sealed(2, NAME),
            rows.sealed(3, Sealed.context(OWNER, id)),
            rows.time(4),
            rows.flag(5));
    rows.requireCheck(6, row.canonical());
    return row;
  }

  static @Nullable ImageRow row(Database database, long id) throws CatalogException {
    try (Rows rows = database.query(SELECT_ROWS + "WHERE id = ?", id)) {
      return rows.next() ? readRow(rows) : null;
    }
  }

  static void insert(Database database, ImageRow row) throws CatalogException {
    database.updateOne(
        "INSERT INTO image VALUES (?, ?, ?, ?, ?, ?)",
        row.id(),
        Sealed.lookUp(NAME, row.name()),
        Sealed.of(OWNER, row.id(), row.owner()),
        row.created().toEpochMilli(),
        row.locked(),
        database.check(row.canonical()));
  }

  /** Writes what may change in an image: name, owner and lock. */
  static void update(Database database, ImageRow row) throws CatalogException {
    database.updateOne(
        "UPDATE image SET name = ?, owner = ?, locked = ?, row_check = ? WHERE id = ?",
        Sealed.lookUp(NAME, row.name()),
        Sealed.of(OWNER, row.id(), row.owner()),
        row.locked(),
        database.check(row.canonical()),
        row.id());
  }

  static boolean isChosenDefault(Database database, VersionId id) throws CatalogException {
    try (Rows rows = database.query(SELECT_DEFAULTS + "WHERE image_id = ?", id.imageId())) {
      if (!rows.next()) {
        return false;
      }
      VersionId chosen = Versions.id(rows, id.imageId(), rows.integer(2));
      rows.requireCheck(3, CanonicalRow.chosenDefault(chosen));
      return chosen.equals(id);
    }
  }

  static void clearDefault(Database database, long imageId) throws CatalogException {
    database.update("DELETE FROM chosen_default WHERE image_id = ?", imageId);
    DetailRows.setPinAutomatic(database, imageId, false);
  }

  static void setDefault(Database database, VersionId id) throws CatalogException {
    clearDefault(database, id.imageId());
    database.updateOne(
        "INSERT INTO chosen_default VALUES (?, ?, ?)",
        id.imageId(),
        id.number(),
        database.check(CanonicalRow.chosenDefault(id)));
  }
}
