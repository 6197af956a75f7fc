package io.intarsia.packages.files;

import java.io.IOException;
import java.util.List;

/**
 * A file as its package manager lists it.
 *
 * @param path absolute; its directories may be symbolic links
 * @param algorithm the standard name of the digest algorithm
 * @param digest in hexadecimal; empty if none is recorded
 */
public record PackagedFile(String path, String algorithm, String digest) {
  /** Bounds the memory for a list in which many files share one long directory name. */
  public static final int MAX_PER_PACKAGE = 20_000;

  /** Receives the files of one package at a time. */
  @FunctionalInterface
  public interface Visitor {
    void files(String packageName, List<PackagedFile> files) throws IOException;
  }

  /** The last component of a path. */
  public static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** The path of its directory, with a final slash. */
  public String directory() {
    return path.substring(0, path.lastIndexOf('/') + 1);
  }
}
