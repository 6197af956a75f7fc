package io.intarsia.catalog;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Who locked an image, and why.
 *
 * @param holder name of the user
 * @param reason for people, or null
 * @param holderMayCommit whether the lock lets its holder add versions
 * @param since in whole milliseconds
 */
public record ImageLock(
    String holder, @Nullable String reason, boolean holderMayCommit, Instant since) {
  public ImageLock {
    since = CatalogLimits.requireTime(since);
  }
}
