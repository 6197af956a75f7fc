package io.intarsia.fuse.kernel;

/** Told why a file could not be read or written. Called by several threads. */
@FunctionalInterface
public interface Problems {
  /** Called once per file, with its path below the mount point. */
  void report(String path, Throwable failure);
}
