package io.intarsia.catalog.sqlite;

import io.intarsia.catalog.CanonicalRow;
import io.intarsia.catalog.Catalog.ImageDefault;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.CatalogTotals;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.catalog.VersionSizes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The table {@code version}. */
final class Versions {
  static final String SELECT =
      """
      SELECT v.image_id, v.number, v.manifest, v.created_millis, v.message, v.derived_image_id,
        v.derived_number, v.virtual_bytes, v.data_bytes, v.new_file_bytes, v.new_skeleton_bytes,
        v.metadata_bytes, v.stored_bytes, v.source_format, v.record_number,
        v.manifest_record_number, v.removed_millis, v.row_check
      FROM version v
      """;

  private static final String MESSAGE = "version.message";
  private static final String FORMAT = "version.source_format";
  private static final int SIZES = 6;

  /** Every backup of a VM and every clone of an image has the same file system UUID. */
  private static final long MAX_SEARCHED = 1000;

  private Versions() {}

  /** The values for the size columns. */
  private static long[] columns(Database database, VersionSizes sizes) {
    return database.cipher().isPlain() ? numbers(sizes) : new long[SIZES];
  }

  private static long[] numbers(VersionSizes sizes) {
    return new long[] {
      sizes.virtualBytes(),
      sizes.dataBytes(),
      sizes.newFileBytes(),
      sizes.newSkeletonBytes(),
      sizes.metadataBytes(),
      sizes.storedBytes()
    };
  }

  private static Sealed format(Database database, Version version) {
    String format = version.sourceFormat();
    return Sealed.of(
        FORMAT,
        version.id(),
        database.cipher().isPlain()
            ? format
            : HiddenNumbers.join(format, numbers(version.sizes())));
  }

  static @Nullable Version find(Database database, VersionId id) throws CatalogException {
    List<Version> found =
        select(database, "WHERE v.image_id = ? AND v.number = ?", id.imageId(), id.number());
    return found.isEmpty() ? null : found.getFirst();
  }

  /** The version that created an image. A received version may have a lower number. */
  static @Nullable Version first(Database database, long imageId) throws CatalogException {
    List<Version> found =
        select(
            database,
            "WHERE v.image_id = ? AND v.record_number = (SELECT MIN(record_number) FROM version WHERE image_id = ?)",
            imageId,
            imageId);
    return found.isEmpty() ? null : found.getFirst();
  }

  /** Each image's pinned default version, or else its newest. */
  static List<ImageDefault> defaults(Database database, List<Image> images)
      throws CatalogException {
    List<ImageDefault> defaults = new ArrayList<>();
    for (Image image : images) {
      Long number = image.defaultVersion();
      Version version = number == null ? null : find(database, new VersionId(image.id(), number));
      if (version != null && version.present()) {
        defaults.add(new ImageDefault(image, version));
      }
    }
    return defaults;
  }

  static List<Version> newestWithFileSystem(Database database, String uuid, long limit)
      throws CatalogException {
    return select(
        database,
        """
        WHERE (v.image_id, v.number) IN
          (SELECT f.image_id, f.number FROM file_system f WHERE f.uuid = ?
            ORDER BY f.rowid DESC LIMIT ?)
          AND v.removed_millis IS NULL ORDER BY v.record_number DESC LIMIT ?\
        """,
        Sealed.lookUp(FileSystems.UUID, uuid),
        Math.max(limit, MAX_SEARCHED),
        limit);
  }

  /** Appends {@code rest} to the query, in which the table has the alias {@code v}. */
  static List<Version> select(Database database, String rest, @Nullable Object... parameters)
      throws CatalogException {
    return database.list(Versions::read, SELECT + rest, parameters);
  }

  static Rows cursor(Database database, String rest, @Nullable Object... parameters)
      throws CatalogException {
    return database.query(SELECT + rest, parameters);
  }

  /** Sums in Java, because SQLite treats an overflow as an error. */
  static CatalogTotals totals(Database database) throws CatalogException {
    long images = 0;
    long versions = 0;
    long virtualBytes = 0;
    long dataBytes = 0;
    long imageBefore = 0;
    try (Rows rows = cursor(database, "WHERE v.removed_millis IS NULL ORDER BY v.image_id")) {
      while (rows.next()) {
        Version version = read(rows);
        images += version.id().imageId() == imageBefore ? 0 : 1;
        imageBefore = version.id().imageId();
        versions++;
        virtualBytes = saturatedSum(virtualBytes, version.sizes().virtualBytes());
        dataBytes = saturatedSum(dataBytes, version.sizes().dataBytes());
      }
    }
    return new CatalogTotals(images, versions, virtualBytes, dataBytes);
  }

  private static long saturatedSum(long sum, long more) {
    return sum > Long.MAX_VALUE - more ? Long.MAX_VALUE : sum + more;
  }

  static Version read(Rows rows) throws CatalogException {
    Long derivedImage = rows.integerOrNull(6);
    Long derivedNumber = rows.integerOrNull(7);
    VersionId id = id(rows, rows.integer(1), rows.integer(2));
    String format = rows.sealed(14, Sealed.context(FORMAT, id));
    Version version =
        new Version(
            id,
            rows.fingerprint(3),
            rows.time(4),
            rows.sealedOrNull(5, Sealed.context(MESSAGE, id)),
            derivedImage == null || derivedNumber == null
                ? null
                : id(rows, derivedImage, derivedNumber),
            rows.hidesNumbers() ? sizes(rows, rows.hidden(format, SIZES)) : sizes(rows),
            rows.hidesNumbers() ? HiddenNumbers.text(format, SIZES) : format,
            rows.integer(15),
            rows.integer(16),
            rows.timeOrNull(17));
    rows.requireCheck(18, CanonicalRow.version(version));
    return version;
  }

  private static VersionSizes sizes(Rows rows) throws CatalogException {
    long[] sizes = new long[SIZES];
    for (int i = 0; i < SIZES; i++) {
      sizes[i] = rows.integer(8 + i);
    }
    return sizes(rows, sizes);
  }

  private static VersionSizes sizes(Rows rows, long[] sizes) throws CatalogException {
    try {
      return new VersionSizes(sizes[0], sizes[1], sizes[2], sizes[3], sizes[4], sizes[5]);
    } catch (IllegalArgumentException e) {
      throw rows.damaged("a size is negative");
    }
  }

  static VersionId id(Rows rows, long imageId, long number) throws CatalogException {
    try {
      return new VersionId(imageId, number);
    } catch (IllegalArgumentException e) {
      throw rows.damaged("invalid image ID or version number");
    }
  }

  static void insert(Database database, Version version) throws CatalogException {
    long[] sizes = columns(database, version.sizes());
    VersionId derived = version.derivedFrom();
    database.updateOne(
        "INSERT INTO version VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
        version.id().imageId(),
        version.id().number(),
        version.manifest(),
        version.created().toEpochMilli(),
        Sealed.of(MESSAGE, version.id(), version.message()),
        derived == null ? null : (Long) derived.imageId(),
        derived == null ? null : (Long) derived.number(),
        sizes[0],
        sizes[1],
        sizes[2],
        sizes[3],
        sizes[4],
        sizes[5],
        format(database, version),
        version.recordNumber(),
        version.manifestRecordNumber(),
        millis(version.removedAt()),
        database.check(CanonicalRow.version(version)));
  }

  /** Writes what may change in a version: manifest, sizes, removal. */
  static void update(Database database, Version version) throws CatalogException {
    long[] sizes = columns(database, version.sizes());
    database.updateOne(
        """
        UPDATE version SET manifest = ?, virtual_bytes = ?, data_bytes = ?, new_file_bytes = ?,
          new_skeleton_bytes = ?, metadata_bytes = ?, stored_bytes = ?, source_format = ?,
          manifest_record_number = ?, removed_millis = ?, row_check = ?
        WHERE image_id = ? AND number = ?\
        """,
        version.manifest(),
        sizes[0],
        sizes[1],
        sizes[2],
        sizes[3],
        sizes[4],
        sizes[5],
        format(database, version),
        version.manifestRecordNumber(),
        millis(version.removedAt()),
        database.check(CanonicalRow.version(version)),
        version.id().imageId(),
        version.id().number());
  }

  private static @Nullable Long millis(@Nullable Instant time) {
    return time == null ? null : time.toEpochMilli();
  }
}
