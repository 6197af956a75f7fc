package io.intarsia.library.cloud;

import io.intarsia.catalog.Image;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** What removal and retention tell the user about OpenStack images. */
public final class CloudWarnings {
  private CloudWarnings() {}

  public static String spared(String image, long version, String id) {
    return "%s@%d is kept because OpenStack uses it; to remove it, run 'openstack image delete %s'"
        .formatted(image, version, id);
  }

  /** The warnings for an explicit removal. Call this before the versions are removed. */
  public static List<String> ofRemoval(CloudCatalog cloud, Image image, List<Integer> versions)
      throws IOException {
    List<String> warnings = new ArrayList<>();
    for (int number : versions) {
      String id = cloud.usedAs(image, number);
      if (id != null && cloud.record(image, number) != null) {
        warnings.add(
            "removing %s@%d permanently deletes the OpenStack image %s; servers that were created from it can then no longer be rebuilt from it"
                .formatted(image.name(), number, id));
      }
    }
    if (versions.size() < image.versionCount()
        && versions.contains((int) cloud.state(image).offered)) {
      warnings.add(
          "no other version takes its place in OpenStack; to offer one, run 'intarsia default %s@VERSION'"
              .formatted(image.name()));
    }
    return warnings;
  }
}
