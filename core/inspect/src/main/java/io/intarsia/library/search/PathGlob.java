package io.intarsia.library.search;

import io.intarsia.formats.filesystem.EntryNames;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.guest.VersionTree;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.manifest.DirectoryObject;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.MountedPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A path inside a version whose components may contain {@code *}, {@code ?} and {@code [...]}.
 * Wildcards do not match slashes. Symbolic links are followed only before the first component with
 * a wildcard.
 */
public record PathGlob(ObjectSource objects, VersionTree tree) {
  private static final int MAX_PATHS = 100_000;

  /** The paths that match, or the file with exactly that name; fails for none or too many. */
  public List<PathReference> expand(PathReference pattern) throws IOException {
    int wildcard = firstWildcard(pattern.path());
    if (wildcard < 0 || tree.has(pattern)) {
      return List.of(pattern);
    }
    int start = wildcard;
    while (pattern.path()[start - 1] != '/') {
      start--;
    }
    List<MountedPath> found = new ArrayList<>();
    PathReference directory =
        new PathReference(
            pattern.image(), pattern.partition(), Arrays.copyOf(pattern.path(), start));
    MountedPath top = tree.require(directory, true);
    found.add(top);
    byte[] rest = Arrays.copyOfRange(pattern.path(), start, pattern.path().length);
    for (byte[] name : EntryNames.split(rest)) {
      found = children(found, name);
    }
    if (found.isEmpty()) {
      throw new NotFoundException(
          "no file matches '"
              + new String(pattern.path(), StandardCharsets.UTF_8)
              + (top.problem() == null ? "'" : "': " + top.problem()));
    }
    boolean hasOverlay = tree.fileSystems().hasOverlay();
    return found.stream().map(each -> reference(pattern, each, hasOverlay)).toList();
  }

  /** A partition would leave out mounts and overlays, and otherwise names a file exactly. */
  private static PathReference reference(
      PathReference pattern, MountedPath match, boolean hasOverlay) {
    return pattern.partition() == null && (hasOverlay || match.involvesMounts())
        ? new PathReference(pattern.image(), null, match.shown())
        : new PathReference(pattern.image(), match.fileSystem().partition(), match.path().path());
  }

  private List<MountedPath> children(List<MountedPath> directories, byte[] name)
      throws IOException {
    List<MountedPath> children = new ArrayList<>();
    for (MountedPath directory : directories) {
      if (directory.entry().type() == FileType.DIRECTORY) {
        Glob glob = new Glob(name, directory.ignoresCase());
        DirectoryObject.read(
            objects,
            directory.entry().requireDirectory(),
            entry -> add(children, directory, entry, glob));
      }
    }
    return children;
  }

  private static void add(
      List<MountedPath> children, MountedPath directory, DirectoryEntry entry, Glob glob)
      throws LibraryException {
    if (glob.matches(entry.name())) {
      if (children.size() == MAX_PATHS) {
        throw new LibraryException(
            "more than " + MAX_PATHS + " files match; specify the directory that contains them");
      }
      children.add(directory.child(entry));
    }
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
