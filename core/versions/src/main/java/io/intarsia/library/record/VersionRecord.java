package io.intarsia.library.record;

import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.RecordAuthor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A log record: a catalog change, plus details that only {@code show} needs.
 *
 * @param leftOut container features that were not kept; empty except for check-ins
 * @param notes warnings about the container, one sentence each; empty except for check-ins
 * @param droppedBytes bytes stored as zeros; 0 except for check-ins
 * @param dropped what was stored as zeros; empty except for check-ins
 * @param author who made the change and when; null in records of older releases
 * @param keepsFile whether it adds a version with its image file or with a non-consecutive number,
 *     which older releases must reject
 * @param trust of the version that it adds; null in other records and those of older releases
 * @param fields every fact that is not one of the above
 */
public record VersionRecord(
    CatalogChange change,
    List<String> leftOut,
    List<String> notes,
    long droppedBytes,
    List<Dropped> dropped,
    @Nullable RecordAuthor author,
    boolean keepsFile,
    @Nullable VersionTrust trust,
    TaggedFields fields) {
  /** The note that stands in for a trust below that of an administrator. */
  public static final String TRUST_OMITTED =
      "its origin was not recorded, because the cluster still listed an older release";

  public VersionRecord {
    leftOut = List.copyOf(leftOut);
    notes = List.copyOf(notes);
    dropped = List.copyOf(dropped);
  }

  /** A copy of this record with an author. */
  public VersionRecord by(RecordAuthor maker) {
    return new VersionRecord(
        change, leftOut, notes, droppedBytes, dropped, maker, keepsFile, trust, fields);
  }

  /** A copy of this record with another change. */
  public VersionRecord with(CatalogChange other) {
    return new VersionRecord(
        other, leftOut, notes, droppedBytes, dropped, author, keepsFile, trust, fields);
  }

  /** A copy of this record with other tagged fields. */
  public VersionRecord with(TaggedFields other) {
    return new VersionRecord(
        change, leftOut, notes, droppedBytes, dropped, author, keepsFile, trust, other);
  }

  /** A copy that older releases can read. The trust that is decided from it is never higher. */
  public VersionRecord withoutTrust() {
    List<String> all = new ArrayList<>(notes);
    if (trust != null && !trust.equals(VersionTrust.ADMINISTRATOR)) {
      all.add(TRUST_OMITTED);
    }
    return new VersionRecord(
        change, leftOut, all, droppedBytes, dropped, author, keepsFile, null, fields);
  }

  public static VersionRecord of(CatalogChange change) {
    return of(change, List.of());
  }

  /** A record of a change that stores no data, with notes. */
  public static VersionRecord of(CatalogChange change, List<String> notes) {
    return new VersionRecord(
        change, List.of(), notes, 0, List.of(), null, false, null, TaggedFields.NONE);
  }
}
