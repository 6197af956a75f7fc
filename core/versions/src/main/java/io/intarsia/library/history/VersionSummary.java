package io.intarsia.library.history;

import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.reference.ImageReference;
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
    VersionStatus status) {

  public ImageReference reference() {
    return new ImageReference(image, version);
  }
}
