package io.intarsia.library.similarity;

import io.intarsia.library.reference.ImageReference;
import java.util.List;

/**
 * How much a version, or all of one system, has in common with others. Equal contents of files are
 * counted once, with the length of the file.
 *
 * @param name {@code NAME@V}, or the system as {@code debian 12}; empty for versions without one
 * @param versions that this is about
 * @param bytes of files
 * @param sharedBytes of them that at least one of the others has
 * @param others those that share most, first; at most {@value #MAX_OTHERS}
 */
public record SharedBytes(
    String name, List<ImageReference> versions, long bytes, long sharedBytes, List<Other> others) {
  static final int MAX_OTHERS = 100;

  public SharedBytes {
    versions = List.copyOf(versions);
    others = List.copyOf(others);
  }

  /**
   * One that has some of the same files.
   *
   * @param bytes of all its files
   */
  public record Other(String name, long bytes, long sharedBytes) {}
}
