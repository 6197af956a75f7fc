package io.intarsia.catalog;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A version. A removed one remains, with {@link #removedAt} set.
 *
 * @param manifest fingerprint of the image manifest, 32 bytes; must not be modified
 * @param created time of the check-in, in whole milliseconds
 * @param derivedFrom the parent, possibly removed or of another image, or null
 * @param sourceFormat format of the file that was checked in, such as {@code qcow2}
 * @param recordNumber the record that added the version
 * @param manifestRecordNumber the record that last set the manifest
 */
public record Version(
    VersionId id,
    byte[] manifest,
    Instant created,
    @Nullable String message,
    @Nullable VersionId derivedFrom,
    VersionSizes sizes,
    String sourceFormat,
    long recordNumber,
    long manifestRecordNumber,
    @Nullable Instant removedAt) {

  public boolean present() {
    return removedAt == null;
  }

  /**
   * Whether it was checked in here, given the time of its record. A check-in is dated just after
   * that time, whereas a received version keeps its original date.
   */
  public boolean wasCheckedInAt(Instant recorded) {
    return !created.isBefore(recorded) && created.isBefore(recorded.plusSeconds(2));
  }
}
