package io.intarsia.library.view;

import java.util.Map;

/**
 * The directory of a file system that its system has as {@code /}.
 *
 * @param directory whose path is shown as {@code /}
 * @param mounts directories of the file system that the system mounts below it, by mount point,
 *     each of its bytes a character
 */
public record SystemRoot(TreePath directory, Map<String, TreePath> mounts) {

  /** Whether it is another directory than the file system's root. */
  public boolean isInside() {
    return directory.path().length > 1;
  }
}
