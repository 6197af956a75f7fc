package io.intarsia.server.page;

import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.reference.NameBytes;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.tree.FileTree;
import io.intarsia.library.tree.StoredVersion;
import io.intarsia.library.tree.TreeEntry;
import io.intarsia.library.view.TreePath;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * A resolved path in a stored tree. Symbolic links are followed within the tree.
 *
 * @param names the path's segments, as {@link NameBytes} writes them; empty for the root
 */
record StoredPath(FileTree tree, TreeEntry entry, List<String> names) {

  /**
   * Resolves a path.
   *
   * @throws NotFoundException if it does not exist
   */
  static StoredPath find(StoredVersion version, PathReference path) throws IOException {
    FileTree tree = version.tree(path.partition());
    TreePath found = version.find(path);
    if (found == null) {
      throw new NotFoundException(
          "'" + Shown.name(NameBytes.decode(path.path())) + "' not found in " + version.name());
    }
    String canonical = NameBytes.decode(path.partition() == null ? found.shown() : found.path());
    List<String> names = Stream.of(canonical.split("/")).filter(name -> !name.isEmpty()).toList();
    return new StoredPath(tree, FileTree.entryOf(found), names);
  }

  /** Without a leading slash. */
  String text() {
    return String.join("/", names);
  }
}
