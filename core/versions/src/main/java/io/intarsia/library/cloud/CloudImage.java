package io.intarsia.library.cloud;

import io.intarsia.catalog.Image;
import io.intarsia.catalog.ImageLock;
import io.intarsia.catalog.Version;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An OpenStack image as clients see it, with the library image and version that hold its data.
 *
 * @param stored null, like {@code version}, if it has no data
 */
public record CloudImage(GlanceImage image, @Nullable Image stored, @Nullable Version version) {
  /** The reason of the lock that protects the OpenStack image of a default version. */
  public static final String LOCK_REASON = "protected in OpenStack";

  /** Applies the library image's owner, lock and access list to a record. */
  static CloudImage of(GlanceImage record, Image stored, Version version) {
    GlanceImage shown =
        Visibility.limited(record, stored.details().access().keySet())
            .showing(
                Map.of(
                    "owner",
                    ProjectNames.project(stored.owner()),
                    "protected",
                    isProtected(record, stored, version.id().number())));
    return new CloudImage(shown, stored, version);
  }

  /** An old record that says "protected" may have been the reason for the lock. */
  private static boolean isProtected(GlanceImage record, Image stored, long number) {
    return stored.details().isProtected(number)
        || (stored.locked() && (record.is("protected") || !escapesLock(stored, number)));
  }

  /** Whether a lock only protects the default version's OpenStack image, and this is another. */
  public static boolean escapesLock(Image stored, long number) {
    ImageLock lock = stored.details().lock();
    return lock != null
        && LOCK_REASON.equals(lock.reason())
        && !Objects.equals(stored.defaultVersion(), number);
  }
}
