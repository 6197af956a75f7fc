package io.intarsia.library.cache;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Which cache to fill.
 *
 * @param directory the cache of {@code deploy}; null for that of this host in a cluster
 * @param sizeBytes that the filled contents take at most, with those of earlier calls
 */
public record CacheRequest(@Nullable Path directory, long sizeBytes) {
  public CacheRequest {
    if (sizeBytes < 0) {
      throw new IllegalArgumentException("the cache size must not be negative");
    }
  }
}
