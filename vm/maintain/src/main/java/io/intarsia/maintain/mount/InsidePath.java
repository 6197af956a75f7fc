package io.intarsia.maintain.mount;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Resolves paths in a mounted system without following links, which could lead out of it. */
final class InsidePath {
  private InsidePath() {}

  /** Resolves an absolute path to a directory; null if it is missing or passes through a link. */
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

  /** Resolves a path to a regular file; null if it is missing or passes through a link. */
  static @Nullable Path file(Path root, String path) {
    int slash = path.lastIndexOf('/');
    Path directory = directory(root, path.substring(0, slash));
    Path file = directory == null ? null : directory.resolve(path.substring(slash + 1));
    return file != null && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) ? file : null;
  }
}
