package io.intarsia.library.cache;

import java.util.List;

/**
 * What a cache holds after it was filled.
 *
 * @param sizeBytes the limit: the size that was asked for, or less where the cache allows no more
 * @param filledBytes that the filled contents take
 * @param fetchedBytes of these that were missing
 * @param images the default versions that the user may read, by name
 * @param seconds wall time
 * @param warnings for people
 */
public record CacheResult(
    long sizeBytes,
    long filledBytes,
    long fetchedBytes,
    List<NearShare> images,
    double seconds,
    List<String> warnings) {
  public CacheResult {
    images = List.copyOf(images);
    warnings = List.copyOf(warnings);
  }
}
