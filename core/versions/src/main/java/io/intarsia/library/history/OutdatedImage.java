package io.intarsia.library.history;

import org.jspecify.annotations.Nullable;

/**
 * An image that contains a version of another image which is no longer that image's default.
 *
 * @param version the image's default version
 * @param base the version of its parent image that it is derived from, as {@code NAME@V}
 * @param newest the parent image's default version, as {@code NAME@V}
 * @param waitsFor the parent image's name, if that image must be updated first; {@code base} then
 *     equals {@code newest}. It is {@link ProvenanceNode#NOT_VISIBLE} if the user cannot read the
 *     parent; {@code base} and {@code newest} then refer to the nearest readable ancestor.
 * @param withdrawn the nearest ancestor whose image has gone back to an older default version, as
 *     {@code NAME@V}; or null
 */
public record OutdatedImage(
    String image,
    int version,
    String base,
    String newest,
    @Nullable String waitsFor,
    @Nullable String withdrawn) {
  /** Whether the image is derived from {@link #base} through one that the user cannot read. */
  public boolean hasHiddenParent() {
    return ProvenanceNode.NOT_VISIBLE.equals(waitsFor);
  }

  /** Whether the image can be rebased onto {@link #newest} now. */
  public boolean canRebase() {
    return waitsFor == null && !base.equals(withdrawn);
  }
}
