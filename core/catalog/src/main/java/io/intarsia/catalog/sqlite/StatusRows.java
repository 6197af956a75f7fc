package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CanonicalRow;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.catalog.VersionStatusCodec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The table {@code version_status}, which is created with the first record that has a status. */
final class StatusRows {
  static final String SELECT =
      "SELECT s.image_id, s.number, s.value, s.row_check FROM version_status s ";

  private StatusRows() {}

  static boolean exist(Database database) throws CatalogException {
    return Schema.CURRENT.number(database) >= Schema.STATUSES;
  }

  static VersionStatus find(Database database, VersionId id) throws CatalogException {
    List<VersionStatus.Entry> found =
        select(database, "WHERE s.image_id = ? AND s.number = ?", id.imageId(), id.number());
    return found.isEmpty() ? VersionStatus.NONE : found.getFirst().status();
  }

  static Map<VersionId, VersionStatus> ofPresentVersions(Database database)
      throws CatalogException {
    return select(
            database, "JOIN version v USING (image_id, number) WHERE v.removed_millis IS NULL")
        .stream()
        .collect(Collectors.toMap(VersionStatus.Entry::id, VersionStatus.Entry::status));
  }

  private static List<VersionStatus.Entry> select(
      Database database, String rest, Object... parameters) throws CatalogException {
    return exist(database) ? database.list(StatusRows::read, SELECT + rest, parameters) : List.of();
  }

  static void change(Database database, VersionStatus.Entry change) throws CatalogException {
    Schema.CURRENT.migrate(database, Schema.STATUSES);
    VersionId id = change.id();
    String value = text(find(database, id).with(change.status()));
    database.updateOne(
        "INSERT OR REPLACE INTO version_status VALUES (?, ?, ?, ?)",
        id.imageId(),
        id.number(),
        new Sealed(context(id), value),
        database.check(CanonicalRow.versionStatus(id, value)));
  }

  static CanonicalRow readCanonical(Rows rows) throws CatalogException {
    VersionStatus.Entry entry = read(rows);
    return CanonicalRow.versionStatus(entry.id(), text(entry.status()));
  }

  private static VersionStatus.Entry read(Rows rows) throws CatalogException {
    VersionId id = Versions.id(rows, rows.integer(1), rows.integer(2));
    String value = rows.sealed(3, context(id));
    rows.requireCheck(4, CanonicalRow.versionStatus(id, value));
    try {
      return new VersionStatus.Entry(
          id, VersionStatusCodec.decode(Base64.getDecoder().decode(value)));
    } catch (IllegalArgumentException e) {
      throw rows.damaged("the status of a version is invalid");
    }
  }

  private static String text(VersionStatus status) {
    return Base64.getEncoder().encodeToString(VersionStatusCodec.encode(status));
  }

  private static String context(VersionId id) {
    return "version_status.value/" + id.imageId() + "/" + id.number();
  }
}
