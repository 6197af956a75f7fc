package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.AccessGrant;
import io.intarsia.catalog.AccessRight;
import io.intarsia.catalog.CanonicalRow;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.ImageDetails;
import io.intarsia.catalog.ImageLabel;
import io.intarsia.catalog.ImageLock;
import io.intarsia.catalog.OrderLabels;
import io.intarsia.catalog.ParentLabels;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The table {@code image_detail}, which is created with the first record that has an author. */
final class DetailRows {
  static final String SELECT = "SELECT image_id, kind, name, value, row_check FROM image_detail ";
  static final String ORDER = "ORDER BY image_id, kind, name";

  private static final String ACCESS = "access";
  private static final String DESCRIPTION = "description";
  private static final String LABEL = "label";
  private static final String LOCK = "lock";
  private static final String PROTECTED = "protected";
  private static final String AUTOMATIC_PIN = "automatic-pin";

  private static final String HOLDER = "holder";
  private static final String REASON = "reason";
  private static final String HOLDER_MAY_COMMIT = "holder-may-commit";
  private static final String SINCE = "since";

  private record Row(long imageId, String kind, String name, String value) {}

  private DetailRows() {}

  /** The details of one image, or of all. */
  static Map<Long, ImageDetails> select(Database database, @Nullable Long imageId)
      throws CatalogException {
    Map<Long, ImageDetails> details = new HashMap<>();
    if (!Schema.hasDetails(database)) {
      return details;
    }
    try (Rows rows =
        imageId == null
            ? database.query(SELECT + ORDER)
            : database.query(SELECT + "WHERE image_id = ? " + ORDER, imageId)) {
      Map<Long, Parts> images = new HashMap<>();
      while (rows.next()) {
        Row row = read(rows);
        images.computeIfAbsent(row.imageId(), _ -> new Parts(rows)).add(row);
      }
      for (Map.Entry<Long, Parts> image : images.entrySet()) {
        details.put(image.getKey(), image.getValue().details());
      }
    }
    return details;
  }

  /** The {@link OrderLabels} of an image, which its details omit. */
  static Map<String, String> orderLabels(Database database, long imageId) throws CatalogException {
    Map<String, String> labels = new HashMap<>();
    if (Schema.hasDetails(database)) {
      String query = SELECT + "WHERE image_id = ? AND kind = ?";
      for (Row row : database.list(DetailRows::read, query, imageId, LABEL)) {
        if (OrderLabels.isKey(row.name())) {
          labels.put(row.name(), row.value());
        }
      }
    }
    return labels;
  }

  /** Decodes the {@link ParentLabels} of one image, or of all. */
  static Map<VersionId, VersionId> lateParents(Database database, @Nullable Long imageId)
      throws CatalogException {
    Map<VersionId, VersionId> parents = new HashMap<>();
    if (!Schema.hasDetails(database)) {
      return parents;
    }
    String query = SELECT + "WHERE kind = ?";
    for (Row row :
        imageId == null
            ? database.list(DetailRows::read, query, LABEL)
            : database.list(DetailRows::read, query + " AND image_id = ?", LABEL, imageId)) {
      VersionId childId = ParentLabels.child(row.name());
      VersionId parentId = childId == null ? null : ParentLabels.id(row.value());
      if (childId != null && parentId != null && childId.imageId() == row.imageId()) {
        Version child = Versions.find(database, childId);
        Version parent = Versions.find(database, parentId);
        if (child != null
            && parent != null
            && ParentLabels.of(child, parent).equals(new ImageLabel(row.name(), row.value()))) {
          parents.put(childId, parentId);
        }
      }
    }
    return parents;
  }

  private static final class Parts {
    private final Rows rows;
    private final Map<String, AccessRight> access = new HashMap<>();
    private final Map<String, String> labels = new HashMap<>();
    private final Map<String, String> lock = new HashMap<>();
    private final Set<Long> protectedVersions = new HashSet<>();
    private @Nullable String description;

    Parts(Rows rows) {
      this.rows = rows;
    }

    void add(Row row) throws CatalogException {
      switch (row.kind()) {
        case ACCESS -> access.put(row.name(), right(row.value()));
        case DESCRIPTION -> description = row.value();
        case LABEL -> labels.put(row.name(), row.value());
        case LOCK -> lock.put(row.name(), row.value());
        case PROTECTED -> protectedVersions.add(number(row.name()));
        case AUTOMATIC_PIN -> {}
        default -> throw rows.damaged("unknown type of image attribute");
      }
    }

    private long number(String name) throws CatalogException {
      try {
        return Long.parseLong(name);
      } catch (NumberFormatException e) {
        throw rows.damaged("a protected version has no number");
      }
    }

    private AccessRight right(String value) throws CatalogException {
      try {
        return AccessRight.valueOf(value.toUpperCase(Locale.ROOT));
      } catch (IllegalArgumentException e) {
        throw rows.damaged("unknown permission " + value);
      }
    }

    private @Nullable ImageLock lock() throws CatalogException {
      String holder = lock.get(HOLDER);
      String since = lock.get(SINCE);
      if (holder == null || since == null) {
        return null;
      }
      try {
        return new ImageLock(
            holder, lock.get(REASON), lock.containsKey(HOLDER_MAY_COMMIT), Instant.parse(since));
      } catch (DateTimeException | IllegalArgumentException e) {
        throw rows.damaged("a lock has no timestamp");
      }
    }

    ImageDetails details() throws CatalogException {
      labels.keySet().removeIf(OrderLabels::isKey);
      return new ImageDetails(access, description, labels, lock(), protectedVersions);
    }
  }

  static CanonicalRow readCanonical(Rows rows) throws CatalogException {
    return canonical(read(rows));
  }

  private static CanonicalRow canonical(Row row) {
    return CanonicalRow.imageDetail(row.imageId(), row.kind(), row.name(), row.value());
  }

  private static Row read(Rows rows) throws CatalogException {
    long imageId = rows.integer(1);
    String kind = rows.text(2);
    String name = rows.sealed(3, nameContext(imageId, kind));
    Row row = new Row(imageId, kind, name, rows.sealed(4, valueContext(imageId, kind, name)));
    rows.requireCheck(5, canonical(row));
    return row;
  }

  static void grant(Database database, long imageId, Iterable<AccessGrant> grants)
      throws CatalogException {
    for (AccessGrant grant : grants) {
      AccessRight right = grant.right();
      String value = right == null ? null : right.name().toLowerCase(Locale.ROOT);
      put(database, imageId, ACCESS, grant.subject(), value);
    }
  }

  static void describe(Database database, long imageId, @Nullable String description)
      throws CatalogException {
    put(database, imageId, DESCRIPTION, "", description);
  }

  static void label(Database database, long imageId, Iterable<ImageLabel> labels)
      throws CatalogException {
    for (ImageLabel label : labels) {
      put(database, imageId, LABEL, label.key(), label.value());
    }
  }

  static void lock(Database database, long imageId, @Nullable ImageLock lock)
      throws CatalogException {
    database.update("DELETE FROM image_detail WHERE image_id = ? AND kind = ?", imageId, LOCK);
    if (lock != null) {
      put(database, imageId, LOCK, HOLDER, lock.holder());
      put(database, imageId, LOCK, REASON, lock.reason());
      put(database, imageId, LOCK, HOLDER_MAY_COMMIT, lock.holderMayCommit() ? "1" : null);
      put(database, imageId, LOCK, SINCE, lock.since().toString());
    }
  }

  static void protect(Database database, VersionId id, boolean isProtected)
      throws CatalogException {
    put(database, id.imageId(), PROTECTED, Long.toString(id.number()), isProtected ? "1" : null);
  }

  static boolean isPinAutomatic(Database database, long imageId) throws CatalogException {
    return StatusRows.exist(database)
        && !database
            .list(
                DetailRows::read,
                SELECT + "WHERE image_id = ? AND kind = ?",
                imageId,
                AUTOMATIC_PIN)
            .isEmpty();
  }

  static void setPinAutomatic(Database database, long imageId, boolean isAutomatic)
      throws CatalogException {
    if (isAutomatic) {
      Schema.CURRENT.migrate(database, Schema.STATUSES);
    }
    if (StatusRows.exist(database)) {
      put(database, imageId, AUTOMATIC_PIN, "", isAutomatic ? "1" : null);
    }
  }

  /** A null value deletes the row. */
  private static void put(
      Database database, long imageId, String kind, String name, @Nullable String value)
      throws CatalogException {
    database.update(
        "DELETE FROM image_detail WHERE image_id = ? AND kind = ? AND name = ?",
        imageId,
        kind,
        new Sealed(nameContext(imageId, kind), name));
    if (value != null) {
      database.updateOne(
          "INSERT INTO image_detail VALUES (?, ?, ?, ?, ?)",
          imageId,
          kind,
          new Sealed(nameContext(imageId, kind), name),
          new Sealed(valueContext(imageId, kind, name), value),
          database.check(canonical(new Row(imageId, kind, name, value))));
    }
  }

  private static String nameContext(long imageId, String kind) {
    return "image_detail.name/" + imageId + "/" + kind;
  }

  private static String valueContext(long imageId, String kind, String name) {
    return "image_detail.value/" + imageId + "/" + kind + "/" + name;
  }
}
