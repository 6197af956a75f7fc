package io.intarsia.library.search;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which packages to look for.
 *
 * @param conditions versions must have a package for each
 * @param image only versions of this image, or null
 * @param allVersions whether to look at every version or only at default versions
 */
public record PackageQuery(
    List<PackageCondition> conditions, @Nullable String image, boolean allVersions) {
  public PackageQuery {
    conditions = List.copyOf(conditions);
  }
}
