package io.intarsia.library.history;

import java.util.List;

/**
 * A version in the tree of what was derived from what. One that the user may not read has the image
 * {@link #NOT_VISIBLE}, the number 0 and no time.
 *
 * @param removed whether the version has been removed (it stays in the tree)
 * @param derived versions derived from this one, oldest first
 * @param asked whether this is the version that was asked about
 */
public record ProvenanceNode(
    String image,
    int version,
    String created,
    boolean removed,
    boolean asked,
    List<ProvenanceNode> derived) {
  /** Stands for the name of an image; no image can have this one. */
  public static final String NOT_VISIBLE = "not visible";

  public boolean isVisible() {
    return !image.equals(NOT_VISIBLE);
  }
}
