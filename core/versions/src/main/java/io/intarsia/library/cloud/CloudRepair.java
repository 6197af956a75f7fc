package io.intarsia.library.cloud;

import io.intarsia.library.spare.ServiceStore;
import io.intarsia.store.StoreFile;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** What a repair may do with the cloud's files when their current content is lost. */
public final class CloudRepair {
  private static final String RESERVATION = "{}";

  private CloudRepair() {}

  /**
   * Whether a missing file of this kind is built again, from the catalog and the images' records.
   */
  public static boolean isRebuilt(StoreFile kind) {
    return kind == StoreFile.CLOUD_STATE || kind == StoreFile.CLOUD_POSITION;
  }

  /**
   * A replacement, made from a copy that may be outdated, which gives no other project access. Null
   * if there is none: an image without data could take other bytes under its ID.
   */
  public static @Nullable String withoutAccess(StoreFile kind, String outdated) {
    if (kind == StoreFile.DELETED_CLOUD_IMAGE) {
      return outdated;
    }
    GlanceImage image = kind == StoreFile.CLOUD_IMAGE ? GlanceImageCodec.decode(outdated) : null;
    return image == null || !image.hasData()
        ? null
        : GlanceImageCodec.encode(Visibility.closed(image).withMark(GlanceImage.Mark.USED, true));
  }

  /** Deletes any service file, but keeps an image's ID reserved. Needs the commit lock. */
  public static void discard(ServiceStore files, String file) throws IOException {
    String tombstone = ServiceStore.tombstoneOf(file);
    if (tombstone != null && !files.exists(tombstone)) {
      files.write(tombstone, RESERVATION);
    }
    files.write(file, StoreFile.DELETED_CLOUD_IMAGE.matches(file) ? RESERVATION : null);
  }
}
