package io.intarsia.library.history;

import org.jspecify.annotations.Nullable;

/// An image that contains a version of another image which is no longer that image's default.
///
/// @param version the default version
/// @param base the `NAME@V` it was derived from
/// @param newest the base image's current default version, `NAME@V`
/// @param waitsFor the base image's name, if that image must be updated first; `base` then equals
///   `newest`. `not visible` if the user cannot read the base image; `base` and `newest` then refer
///   to the nearest readable ancestor
/// @param withdrawn the nearest [withdrawn](../guides/rebase.md#withdrawn-versions) `NAME@V` that
///   the image contains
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
