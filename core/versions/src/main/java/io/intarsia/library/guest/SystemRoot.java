package io.intarsia.library.guest;

import io.intarsia.library.view.TreePath;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The directory of a file system that the guest mounts as {@code /}.
 *
 * @param directory the directory whose path is displayed as {@code /}
 * @param mounts the directories of the same file system that the guest mounts below it, keyed by
 *     mount point with one character per byte
 * @param whyUncertain why the guest may boot another system than this; null if it does not
 * @param inactive directories with software that does not run: OSTree's repository and other
 *     deployments
 */
public record SystemRoot(
    TreePath directory,
    Map<String, TreePath> mounts,
    @Nullable String whyUncertain,
    List<String> inactive) {

  SystemRoot(TreePath directory, Map<String, TreePath> mounts) {
    this(directory, mounts, null, List.of());
  }

  SystemRoot uncertain(@Nullable String reason) {
    return new SystemRoot(directory, mounts, reason, inactive);
  }

  /** Whether it is another directory than the file system's root. */
  public boolean isInside() {
    return directory.path().length > 1;
  }
}
