package io.intarsia.library.history;

import java.util.List;

/// A version in a derivation tree. A version that the user may not read has the image name {@link
/// #NOT_VISIBLE}, the number 0 and no time.
///
/// @param image `not visible`, with version 0 and no time, if the user cannot read it
/// @param asked whether this is the requested version
/// @param derived oldest first
public record ProvenanceNode(
    String image,
    int version,
    String created,
    boolean removed,
    boolean asked,
    List<ProvenanceNode> derived) {
  /** The placeholder for a hidden image. It is not a valid image name. */
  public static final String NOT_VISIBLE = "not visible";

  public boolean isVisible() {
    return !image.equals(NOT_VISIBLE);
  }
}
