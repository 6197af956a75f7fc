package io.intarsia.catalog;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What people said about an image. What the rights allow is up to the library.
 *
 * @param access rights by subject: the name of a user, or of a group with {@code @} before it
 * @param description or null
 * @param labels values by key
 * @param lock null if the image is not locked, or was locked before locks had holders
 */
public record ImageDetails(
    Map<String, AccessRight> access,
    @Nullable String description,
    Map<String, String> labels,
    @Nullable ImageLock lock) {
  /** Of an image of which nothing was said. */
  public static final ImageDetails NONE = new ImageDetails(Map.of(), null, Map.of(), null);

  /** Both maps are sorted. */
  public ImageDetails {
    access = Collections.unmodifiableMap(new TreeMap<>(access));
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
  }
}
