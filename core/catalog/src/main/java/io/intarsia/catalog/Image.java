package io.intarsia.catalog;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An image. It outlives its versions, so a later check-in continues its version numbers.
 *
 * @param id from 1; never changes and is never reused
 * @param created time of the first check-in, in whole milliseconds
 * @param chosenDefault the pinned default version, or null for the newest
 * @param locked recorded here, but enforced by the library
 * @param versionCount number of present versions
 * @param newestVersion the newest present version, or null if there is none
 */
public record Image(
    long id,
    String name,
    String owner,
    Instant created,
    @Nullable Long chosenDefault,
    boolean locked,
    long versionCount,
    @Nullable Long newestVersion,
    ImageDetails details) {

  /** Whether an image of this name belongs to an internal service. */
  public static boolean isService(String name) {
    return name.startsWith(".");
  }

  public Image with(ImageDetails other) {
    return new Image(
        id, name, owner, created, chosenDefault, locked, versionCount, newestVersion, other);
  }

  /** The number of the default version, or null if no version is present. */
  public @Nullable Long defaultVersion() {
    return chosenDefault != null ? chosenDefault : newestVersion;
  }
}
