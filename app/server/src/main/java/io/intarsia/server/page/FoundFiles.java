package io.intarsia.server.page;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.NameBytes;
import io.intarsia.library.tree.FileTree;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.library.tree.StoredVersion;
import io.intarsia.library.tree.TreeDirectory;
import io.intarsia.library.tree.TreeEntry;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the files of a comparison in one version. Only their ancestor directories are read, each
 * once.
 */
final class FoundFiles {
  private final StoredVersion version;
  private final Map<String, FileTree> trees = new HashMap<>();

  FoundFiles(OpenTrees trees, ImageReference image) throws IOException {
    this.version = trees.version(image);
  }

  @Nullable FoundFile find(ComparedFile file) throws IOException {
    return find(file.partition(), NameBytes.encode(file.pathInPartition()));
  }

  /** What is at a path of a partition, or of the root file system for ""; null if nothing is. */
  @Nullable FoundFile find(String partition, byte[] path) throws IOException {
    FileTree tree = tree(partition);
    if (tree == null) {
      return null;
    }
    TreeEntry entry = tree.root();
    for (int at = 0; at < path.length - 1; ) {
      int end = indexOf(path, at + 1);
      if (entry == null || entry.type() != FileType.DIRECTORY) {
        return null;
      }
      TreeDirectory directory = tree.directory(entry);
      entry = directory.find(Arrays.copyOfRange(path, at + 1, end));
      at = end;
    }
    return entry == null ? null : new FoundFile(entry.type(), entry.size());
  }

  private @Nullable FileTree tree(String partition) throws IOException {
    FileTree known = trees.get(partition);
    if (known == null) {
      try {
        known = version.tree(partition.isEmpty() ? null : partition);
      } catch (LibraryException e) {
        return null; // this version has no such partition
      }
      trees.put(partition, known);
    }
    return known;
  }

  /** The next slash, or the end. */
  private static int indexOf(byte[] path, int from) {
    for (int i = from; i < path.length; i++) {
      if (path[i] == '/') {
        return i;
      }
    }
    return path.length;
  }
}
