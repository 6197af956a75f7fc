package io.intarsia.maintain.rebase.merge;

import io.intarsia.library.manifest.DirectoryEntry;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Divides the files between the merge and the package manager. */
public interface PackageFiles {
  enum Choice {
    /** The merge decides. */
    MERGE,
    /** The file is left to the package manager. */
    LEAVE,
    /** The base has changed or removed a configuration file that the image did not change. */
    THEIRS,
    /** Both changed a configuration file. */
    CONFLICT
  }

  /** Whether the path belongs to any package. */
  boolean has(String path);

  /** Decides on a path that differs between the image and the new base. */
  Choice choose(
      String path,
      @Nullable DirectoryEntry before,
      @Nullable DirectoryEntry our,
      @Nullable DirectoryEntry their)
      throws IOException;
}
