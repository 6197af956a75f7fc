package io.intarsia.library.cache;

import java.util.List;

/**
 * The state of a cache after it was filled.
 *
 * @param sizeBytes the effective limit: the requested size, or less if the cache is smaller
 * @param filledBytes the size of the cached contents
 * @param fetchedBytes the part of them that had to be fetched
 * @param images the default versions that the user may read
 * @param warnings messages for the user
 */
public record CacheResult(
    long sizeBytes,
    long filledBytes,
    long fetchedBytes,
    double seconds,
    List<NearShare> images,
    List<String> warnings) {
  public CacheResult {
    images = List.copyOf(images);
    warnings = List.copyOf(warnings);
  }
}
