package io.intarsia.library.record;

import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.RecordAuthor;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record of the log: a change of the catalog, and what only {@code show} asks for.
 *
 * @param leftOut what of the container was not kept; empty for all but check-ins
 * @param notes what people should know of the container, a sentence each; empty for all but
 *     check-ins
 * @param droppedBytes bytes that were stored as zeros; 0 for all but check-ins
 * @param dropped which they were; empty for all but check-ins
 * @param author who made it, and when; null if a release wrote it that did not say so
 * @param keepsFile whether it adds a version with its image file, or with a number that is not the
 *     next one: older releases are to refuse it
 */
public record VersionRecord(
    CatalogChange change,
    List<String> leftOut,
    List<String> notes,
    long droppedBytes,
    List<Dropped> dropped,
    @Nullable RecordAuthor author,
    boolean keepsFile) {
  public VersionRecord {
    leftOut = List.copyOf(leftOut);
    notes = List.copyOf(notes);
    dropped = List.copyOf(dropped);
  }

  /** A record of anything but a version with its image file. */
  public VersionRecord(
      CatalogChange change,
      List<String> leftOut,
      List<String> notes,
      long droppedBytes,
      List<Dropped> dropped,
      @Nullable RecordAuthor author) {
    this(change, leftOut, notes, droppedBytes, dropped, author, false);
  }

  /** A record that does not say who made it. */
  public VersionRecord(
      CatalogChange change,
      List<String> leftOut,
      List<String> notes,
      long droppedBytes,
      List<Dropped> dropped) {
    this(change, leftOut, notes, droppedBytes, dropped, null);
  }

  /** The same record, made by somebody. */
  public VersionRecord by(RecordAuthor maker) {
    return new VersionRecord(change, leftOut, notes, droppedBytes, dropped, maker, keepsFile);
  }

  public static VersionRecord of(CatalogChange change) {
    return new VersionRecord(change, List.of(), List.of(), 0, List.of());
  }
}
