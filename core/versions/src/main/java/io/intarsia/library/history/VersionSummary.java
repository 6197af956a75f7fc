package io.intarsia.library.history;

import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.release.HoldReason;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the list of versions.
 *
 * @param id the hexadecimal fingerprint of the image manifest
 * @param created in RFC 3339 format
 * @param derivedFrom {@code NAME@V} or null
 * @param lost the number of its chunks and objects that the last verification or repair found lost
 * @param author the user who checked it in, or null if unknown
 * @param removed the time of removal in RFC 3339 format, or null if it has not been removed
 * @param isProtected whether it is exempt from retention and cannot be removed
 * @param held why it was held back; null unless it is a candidate that records this
 */
public record VersionSummary(
    String image,
    int version,
    String id,
    String created,
    @Nullable String derivedFrom,
    @Nullable String message,
    long virtualBytes,
    long dataBytes,
    long newBytes,
    long storedBytes,
    boolean isDefault,
    long lost,
    @Nullable String author,
    @Nullable String removed,
    boolean isProtected,
    VersionStatus status,
    @Nullable HoldReason held) {
  /**
   * The newest of an image's versions that a user has added to the current release with {@code
   * --keep-default}, and has yet to release or remove.
   */
  public static Optional<VersionSummary> awaitingApproval(List<VersionSummary> versions) {
    int current =
        versions.stream().filter(each -> each.isDefault).mapToInt(each -> each.version).sum();
    return versions.reversed().stream()
        .filter(each -> each.removed == null && !each.isDefault && each.status.conflicts() == null)
        .filter(each -> each.held != null && each.held.awaitsApproval(current))
        .findFirst();
  }

  public ImageReference reference() {
    return new ImageReference(image, version);
  }
}
