package io.intarsia.library.similarity;

import io.intarsia.library.reference.ImageReference;
import java.util.List;

/**
 * How much file content a version, or all versions of one operating system, shares with others.
 * Identical contents are counted once, at their file size.
 *
 * @param name {@code NAME@V}, or an operating system such as {@code debian 12}; empty for versions
 *     without one
 * @param versions the versions that this entry covers
 * @param bytes the size of their files
 * @param sharedBytes the part that also occurs in at least one other entry
 * @param others sorted by shared bytes, largest first; at most {@value #MAX_OTHERS}
 */
public record SharedBytes(
    String name, List<ImageReference> versions, long bytes, long sharedBytes, List<Other> others) {
  static final int MAX_OTHERS = 100;

  public SharedBytes {
    versions = List.copyOf(versions);
    others = List.copyOf(others);
  }

  /// Another entry that shares some of the files.
  ///
  /// @param bytes the size of all its files
  /// @param sharedBytes bytes that both entries contain
  public record Other(String name, long bytes, long sharedBytes) {}
}
