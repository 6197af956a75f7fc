package io.intarsia.library.search;

import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.ListedFile;
import org.jspecify.annotations.Nullable;

/**
 * A file that was found.
 *
 * @param partition as {@code show} lists it
 * @param file with its path in the partition
 * @param guestPath the path that leads to it without a partition, through the guest's mounts; null
 *     if there is none, or it is unknown
 */
public record SearchHit(
    String image, int version, String partition, ListedFile file, byte @Nullable [] guestPath) {
  /** The path with which to open or extract it. It follows the guest's mounts if possible. */
  public PathReference reference() {
    ImageReference exact = new ImageReference(image, version);
    return guestPath == null
        ? new PathReference(exact, partition, file.path())
        : new PathReference(exact, null, guestPath);
  }
}
