package io.intarsia.catalog;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * An image's user-defined metadata.
 *
 * @param access permissions by user, or by group prefixed with {@code @}
 * @param lock null if the image is not locked, or was locked before locks had holders
 * @param protectedVersions the numbers of the versions that cannot be removed
 */
public record ImageDetails(
    Map<String, AccessRight> access,
    @Nullable String description,
    Map<String, String> labels,
    @Nullable ImageLock lock,
    Set<Long> protectedVersions) {
  public static final ImageDetails NONE =
      new ImageDetails(Map.of(), null, Map.of(), null, Set.of());

  /** The maps and the set are sorted. */
  public ImageDetails {
    access = Collections.unmodifiableMap(new TreeMap<>(access));
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    protectedVersions = Collections.unmodifiableSet(new TreeSet<>(protectedVersions));
  }

  public boolean isProtected(long version) {
    return protectedVersions.contains(version);
  }
}
