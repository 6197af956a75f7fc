package io.intarsia.server.page;

import io.intarsia.library.overview.StoreUse;
import java.util.List;

/**
 * An image's space usage.
 *
 * @param virtualBytes the total disk size of its versions
 * @param storedBytes what its check-ins added to the store
 */
public record ImageUse(String name, int versions, long virtualBytes, long storedBytes) {
  static ImageUse of(String name, List<StoreUse.Added> versions) {
    return new ImageUse(
        name,
        versions.size(),
        versions.stream().mapToLong(StoreUse.Added::virtualBytes).sum(),
        versions.stream().mapToLong(StoreUse.Added::storedBytes).sum());
  }
}
