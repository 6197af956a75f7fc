package io.intarsia.maintain.mount;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Paths of a mounted system as those of the host, which no link can lead elsewhere. */
final class InsidePath {
  private InsidePath() {}

  /**
   * The directory of that path below a root; null if there is none, or a link lies on the way.
   *
   * @param path absolute
   */
  static @Nullable Path directory(Path root, String path) {
    Path found = root;
    for (String name : path.split("/+", -1)) {
      found = name.isEmpty() ? found : found.resolve(name);
      if (name.equals("..") || !Files.isDirectory(found, LinkOption.NOFOLLOW_LINKS)) {
        return null;
      }
    }
    return found;
  }

  /** The regular file of that path below a root; null if there is none, or a link is. */
  static @Nullable Path file(Path root, String path) {
    int slash = path.lastIndexOf('/');
    Path directory = directory(root, path.substring(0, slash));
    Path file = directory == null ? null : directory.resolve(path.substring(slash + 1));
    return file != null && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) ? file : null;
  }
}
