package io.intarsia.catalog;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An image's user-defined metadata.
 *
 * @param access permissions by user, or by group prefixed with {@code @}
 * @param lock null if the image is not locked, or was locked before locks had holders
 */
public record ImageDetails(
    Map<String, AccessRight> access,
    @Nullable String description,
    Map<String, String> labels,
    @Nullable ImageLock lock) {
  public static final ImageDetails NONE = new ImageDetails(Map.of(), null, Map.of(), null);

  /** Both maps are sorted. */
  public ImageDetails {
    access = Collections.unmodifiableMap(new TreeMap<>(access));
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
  }
}
