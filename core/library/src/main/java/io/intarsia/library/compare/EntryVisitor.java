package io.intarsia.library.compare;

import io.intarsia.library.manifest.DirectoryEntry;
import org.jspecify.annotations.Nullable;

/** Receives the entries that two trees have at one path, in unspecified order. */
@FunctionalInterface
public interface EntryVisitor {
  /**
   * Two entries, of which one may be missing. They may be equal: those of a directory are where
   * only something below differs.
   *
   * @param path absolute, with the partition before it unless in the root file system
   */
  void entries(byte[] path, @Nullable DirectoryEntry a, @Nullable DirectoryEntry b);
}
