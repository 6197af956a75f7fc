package io.intarsia.library.cloud;

import io.intarsia.catalog.Image;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The OpenStack images that record a server's past state, which no update of many may change. */
public final class PreservedUploads {
  /**
   * Its value is the owner's project, because Nova copies an image's properties to the snapshots of
   * its VMs, whoever owns those.
   */
  private static final String CONSENT = "intarsia_patch";

  private PreservedUploads() {}

  /** Why an image must stay at this version; null if it may be updated. */
  public static @Nullable String reason(CloudCatalog cloud, Image image, long version)
      throws IOException {
    GlanceImage record = cloud.record(image, version);
    if (record == null) {
      return cloud.usedAs(image, version) == null
          ? null
          : "its OpenStack record is damaged; run 'intarsia repair'";
    }
    Map<String, @Nullable Object> properties = record.properties();
    Object type = properties.get("image_type");
    if ("backup".equals(type)) {
      return "it is the backup of an OpenStack server";
    }
    String owner = ProjectNames.project(image.owner());
    boolean isSnapshot = "snapshot".equals(type) || properties.containsKey("base_image_ref");
    return !isSnapshot || owner.equals(properties.get(CONSENT))
        ? null
        : "it is the snapshot of an OpenStack server, and its owner has not set the property %s=%s"
            .formatted(CONSENT, owner);
  }
}
