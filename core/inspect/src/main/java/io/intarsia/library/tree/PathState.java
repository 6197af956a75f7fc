package io.intarsia.library.tree;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.guest.VersionCoverage;
import io.intarsia.library.guest.VersionTree;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.UnreadPlace;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What one version has at a path. */
public sealed interface PathState {
  record Present(TreeEntry entry, @Nullable String device) implements PathState {}

  /** Every place that could hold the path was examined. */
  record Absent(@Nullable String device) implements PathState {}

  /** The path was not found, but the guest may have had it. */
  record Unknown(String reason) implements PathState {}

  /**
   * The VM's name for the requested partition, such as {@code vdb/p1}, or null. It can differ
   * between backups, because excluding a disk renumbers those after it.
   */
  default @Nullable String device() {
    return null;
  }

  /**
   * Looks up a path, without following a final symbolic link. The state is unknown if the version
   * cannot be read, for example because it is damaged or has just been removed.
   */
  static PathState of(OpenTrees trees, PathReference path) throws IOException {
    try {
      VersionTree tree = trees.version(path.image()).paths();
      MountedPath found = tree.find(path, false);
      return found == null
          ? ofMissing(tree, path)
          : new Present(FileTree.entryOf(found.path()), deviceOf(tree, path));
    } catch (LibraryException | StoreException e) {
      return new Unknown(String.valueOf(e.getMessage()));
    }
  }

  private static @Nullable String deviceOf(VersionTree tree, PathReference path)
      throws IOException {
    String partition = path.partition();
    return partition == null ? null : tree.fileSystems().targetName(partition);
  }

  private static PathState ofMissing(VersionTree tree, PathReference path) throws IOException {
    String mountProblem = tree.whyMissing(path);
    if (mountProblem != null) {
      return new Unknown(mountProblem);
    }
    VersionCoverage coverage = tree.coverage();
    List<UnreadPlace> unread = coverage.of(path);
    if (!unread.isEmpty()) {
      return new Unknown(unread.getFirst().message());
    }
    return coverage.metDamage()
        ? new Unknown("the version is damaged")
        : new Absent(deviceOf(tree, path));
  }
}
