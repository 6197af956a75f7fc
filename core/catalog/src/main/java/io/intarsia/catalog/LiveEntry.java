package io.intarsia.catalog;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of a live image.
 *
 * @param id the number of the record that created it
 * @param created in whole milliseconds
 * @param base the backing disk; null for zeros
 * @param firstLayer the first overlay layer that the base does not contain
 */
public record LiveEntry(
    long id,
    String name,
    String owner,
    Instant created,
    long virtualBytes,
    @Nullable LiveBase base,
    long firstLayer) {
  public LiveEntry withSize(long bytes) {
    return new LiveEntry(id, name, owner, created, bytes, base, firstLayer);
  }
}
