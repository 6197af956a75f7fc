package io.intarsia.catalog;

import java.time.Instant;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The canonical text of a row, for dumps and checksums: table and fields separated by tabs, with
 * null as {@code \N}. Stored checksums depend on it, so it must never change.
 */
public final class CanonicalRow {
  private static final HexFormat HEX = HexFormat.of();
  private static final int SHORT_LENGTH = 400;

  private final StringBuilder text = new StringBuilder(160);

  private CanonicalRow(String table) {
    text.append(table);
  }

  public static CanonicalRow applied(long lastRecord) {
    return new CanonicalRow("applied").add(lastRecord);
  }

  public static CanonicalRow image(
      long id, String name, String owner, Instant created, boolean locked) {
    return new CanonicalRow("image").add(id).add(name).add(owner).add(created).add(locked ? 1 : 0);
  }

  public static CanonicalRow chosenDefault(VersionId id) {
    return new CanonicalRow("chosen_default").add(id);
  }

  public static CanonicalRow version(Version version) {
    VersionSizes sizes = version.sizes();
    return new CanonicalRow("version")
        .add(version.id())
        .add(version.manifest())
        .add(version.created())
        .add(version.message())
        .add(version.derivedFrom())
        .add(sizes.virtualBytes())
        .add(sizes.dataBytes())
        .add(sizes.newFileBytes())
        .add(sizes.newSkeletonBytes())
        .add(sizes.metadataBytes())
        .add(sizes.storedBytes())
        .add(version.sourceFormat())
        .add(version.recordNumber())
        .add(version.manifestRecordNumber())
        .add(version.removedAt());
  }

  public static CanonicalRow fileSystem(VersionId id, VersionFileSystem fileSystem) {
    return new CanonicalRow("file_system")
        .add(id)
        .add(fileSystem.disk())
        .add(fileSystem.partition())
        .add(fileSystem.type())
        .add(fileSystem.uuid())
        .add(fileSystem.files());
  }

  public static CanonicalRow live(LiveEntry live) {
    LiveBase base = live.base();
    CanonicalRow row =
        new CanonicalRow("live_image")
            .add(live.id())
            .add(live.name())
            .add(live.owner())
            .add(live.created())
            .add(live.virtualBytes())
            .add(base == null ? null : base.version());
    row = base == null ? row.addNull().addNull() : row.add(base.manifest()).add(base.disk());
    return row.add(live.firstLayer());
  }

  public static CanonicalRow author(long recordNumber, RecordAuthor author) {
    return new CanonicalRow("author").add(recordNumber).add(author.name()).add(author.at());
  }

  public static CanonicalRow lostRecord(long number, boolean isAccepted) {
    return new CanonicalRow("lost_record").add(number).add(isAccepted ? 1 : 0);
  }

  public static CanonicalRow imageDetail(long imageId, String kind, String name, String value) {
    return new CanonicalRow("image_detail").add(imageId).add(kind).add(name).add(value);
  }

  public static CanonicalRow versionStatus(VersionId id, String value) {
    return new CanonicalRow("version_status").add(id.imageId()).add(id.number()).add(value);
  }

  public static CanonicalRow patchAttempt(long image, String id, long recordNumber, String value) {
    return new CanonicalRow("patch_attempt").add(image).add(id).add(recordNumber).add(value);
  }

  public static CanonicalRow patchOptions(long image, String value) {
    return new CanonicalRow("patch_options").add(image).add(value);
  }

  public static CanonicalRow liveGroup(long live, long recordNumber) {
    return new CanonicalRow("live_group").add(live).add(recordNumber);
  }

  public static CanonicalRow digest(byte[] object, byte[] sha256) {
    return new CanonicalRow("digest").add(object).add(sha256);
  }

  public static CanonicalRow record(long number, byte[] payload) {
    return new CanonicalRow("record").add(number).add(payload);
  }

  /** The row, truncated for messages. */
  public String shortened() {
    return shortened(text.toString());
  }

  static String shortened(@Nullable String row) {
    if (row == null) {
      return "(end)";
    }
    return row.length() <= SHORT_LENGTH ? row : row.substring(0, SHORT_LENGTH) + "...";
  }

  @Override
  public String toString() {
    return text.toString();
  }

  private CanonicalRow add(long value) {
    text.append('\t').append(value);
    return this;
  }

  private CanonicalRow add(byte[] value) {
    text.append('\t').append(HEX.formatHex(value));
    return this;
  }

  private CanonicalRow add(@Nullable Instant value) {
    return value == null ? addNull() : add(value.toEpochMilli());
  }

  private CanonicalRow add(@Nullable VersionId value) {
    return value == null ? addNull().addNull() : add(value.imageId()).add(value.number());
  }

  private CanonicalRow add(@Nullable String value) {
    if (value == null) {
      return addNull();
    }
    text.append('\t');
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      switch (c) {
        case '\t' -> text.append("\\t");
        case '\n' -> text.append("\\n");
        case '\r' -> text.append("\\r");
        case '\\' -> text.append("\\\\");
        default -> text.append(c);
      }
    }
    return this;
  }

  private CanonicalRow addNull() {
    text.append("\t\\N");
    return this;
  }
}
