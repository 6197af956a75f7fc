package io.intarsia.library.search;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.Paths;
import io.intarsia.library.view.TreePath;
import io.intarsia.library.view.VersionTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A path inside a version whose names may hold {@code *}, {@code ?} and {@code [...]}. None of them
 * matches a slash. Symbolic links are followed only before the first name with a wildcard.
 */
public final class PathPattern {
  private static final int MAX_PATHS = 100_000;

  private final ObjectSource objects;
  private final VersionTree tree;

  /**
   * @param tree of the version that the patterns are about
   */
  public PathPattern(ObjectSource objects, VersionTree tree) {
    this.objects = objects;
    this.tree = tree;
  }

  /**
   * The paths that a pattern means; a file that has the very name comes first.
   *
   * @throws LibraryException when there is none, or more than can be kept
   */
  public List<PathReference> expand(PathReference pattern) throws IOException {
    int wildcard = firstWildcard(pattern.path());
    if (wildcard < 0 || tree.has(pattern)) {
      return List.of(pattern);
    }
    int start = wildcard;
    while (pattern.path()[start - 1] != '/') {
      start--;
    }
    List<TreePath> found = new ArrayList<>();
    PathReference directory =
        new PathReference(
            pattern.image(), pattern.partition(), Arrays.copyOf(pattern.path(), start));
    found.add(tree.require(directory, true));
    for (byte[] name : names(pattern.path(), start)) {
      found = children(found, new Glob(name, tree.ignoresCase(pattern)));
    }
    if (found.isEmpty()) {
      throw new NotFoundException(
          "nothing matches '" + new String(pattern.path(), StandardCharsets.UTF_8) + "'");
    }
    // what was found begins at the root of its file system, not at that of the system
    String partition = tree.partition(pattern);
    return found.stream()
        .map(each -> new PathReference(pattern.image(), partition, each.path()))
        .toList();
  }

  private List<TreePath> children(List<TreePath> directories, Glob glob) throws IOException {
    List<TreePath> children = new ArrayList<>();
    for (TreePath directory : directories) {
      if (directory.entry().type() == FileType.DIRECTORY) {
        DirectoryObject.read(
            objects,
            directory.entry().requireDirectory(),
            entry -> add(children, directory, entry, glob));
      }
    }
    return children;
  }

  private static void add(
      List<TreePath> children, TreePath directory, DirectoryEntry entry, Glob glob)
      throws LibraryException {
    if (glob.matches(entry.name())) {
      if (children.size() == MAX_PATHS) {
        throw new LibraryException(
            "more than " + MAX_PATHS + " files match; specify their directory instead");
      }
      children.add(new TreePath(Paths.child(directory.path(), entry.name()), entry));
    }
  }

  private static List<byte[]> names(byte[] path, int start) {
    List<byte[]> names = new ArrayList<>();
    int from = start;
    for (int i = start; i <= path.length; i++) {
      if (i == path.length || path[i] == '/') {
        if (i > from) {
          names.add(Arrays.copyOfRange(path, from, i));
        }
        from = i + 1;
      }
    }
    return names;
  }

  private static int firstWildcard(byte[] path) {
    for (int i = 0; i < path.length; i++) {
      if (path[i] == '*' || path[i] == '?' || path[i] == '[') {
        return i;
      }
    }
    return -1;
  }
}
