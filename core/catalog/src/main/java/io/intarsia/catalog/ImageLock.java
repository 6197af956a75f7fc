package io.intarsia.catalog;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Who locked an image, why and when (in whole milliseconds), and whether they may commit. */
public record ImageLock(
    String holder, @Nullable String reason, boolean holderMayCommit, Instant since) {
  public ImageLock {
    since = CatalogLimits.requireTime(since);
  }
}
