package io.intarsia.server.page;

import io.intarsia.library.reference.NameBytes;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.tree.FileTree;
import io.intarsia.library.tree.StoredVersion;
import io.intarsia.library.tree.TreeEntry;
import io.intarsia.library.tree.VersionSystems;
import io.intarsia.library.view.MountedPath;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * A resolved path in a stored tree. Symbolic links are followed within the tree.
 *
 * @param names the path's segments, as {@link NameBytes} writes them; empty for the root
 */
record StoredPath(FileTree tree, TreeEntry entry, List<String> names, MountedPath mounted) {

  /**
   * Resolves a path.
   *
   * @throws io.intarsia.library.error.NotFoundException if it does not exist
   */
  static StoredPath find(StoredVersion version, PathReference path) throws IOException {
    MountedPath found = VersionSystems.resolve(version, path);
    FileTree tree = version.tree(found.fileSystem().partition());
    String canonical =
        NameBytes.decode(path.partition() == null ? found.shown() : found.path().path());
    List<String> names = Stream.of(canonical.split("/")).filter(name -> !name.isEmpty()).toList();
    return new StoredPath(tree, FileTree.entryOf(found.path()), names, found);
  }

  /** Without a leading slash. */
  String text() {
    return String.join("/", names);
  }
}
