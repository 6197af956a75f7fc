package io.intarsia.fuse.kernel;

/** Told why a file could not be read or written. Called by several threads. */
@FunctionalInterface
public interface Problems {
  /**
   * Takes a failure, once for each file.
   *
   * @param path below the mount point
   */
  void report(String path, Throwable failure);
}
