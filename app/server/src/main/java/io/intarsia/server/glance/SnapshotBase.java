package io.intarsia.server.glance;

import io.intarsia.library.cloud.GlanceImage;
import io.intarsia.library.cloud.ProjectNames;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the version from which a snapshot is derived: the one that Nova booted its VM from. */
final class SnapshotBase {
  private SnapshotBase() {}

  /** Null if the upload has no base that its owner may download. */
  static @Nullable ImageReference of(GlanceCall call, FoundImage upload) throws IOException {
    Map<String, @Nullable Object> properties = upload.image().properties();
    // A backup preserves a past state, so it must not be patched together with its base.
    if (!(properties.get("base_image_ref") instanceof String id)
        || "backup".equals(properties.get("image_type"))) {
      return null;
    }
    FoundImage base = call.images().find(owner(call, upload), id).orElse(null);
    return base != null && isSystemDisk(base) ? base.version() : null;
  }

  /** The role of an administrator who uploads does not pass to the other members of the project. */
  private static Principal owner(GlanceCall call, FoundImage upload) {
    String owner = upload.owner();
    return owner.equals(call.user().name()) && !ProjectNames.isProject(owner)
        ? call.user()
        : new Principal(owner, Set.of(), false);
  }

  /** A VM that boots an ISO image installs its system on another disk. */
  private static boolean isSystemDisk(FoundImage base) {
    return base.data() != null
        && Set.of(GlanceImage.ACTIVE, GlanceImage.KILLED).contains(base.image().status())
        && !"iso".equals(base.image().properties().get("disk_format"));
  }
}
