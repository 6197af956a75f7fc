package io.intarsia.library.search;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The names by which searches find the files of one file system: the path in it, and the paths at
 * which the guest sees them. They differ on a btrfs subvolume, in an OSTree deployment, in an
 * overlay, and on any file system but the root.
 */
record GuestPaths(List<Alias> aliases) {

  /** A directory and its mount point. Both have one character for each byte, and end in a slash. */
  record Alias(String source, String point) {
    /** The guest's path for one that begins with the source. */
    String apply(String path) {
      return point + path.substring(source.length());
    }
  }

  /** Whether any name of a file matches. Patterns without a slash are left to {@link Matches}. */
  boolean matches(@Nullable Glob glob, byte[] path) {
    return glob == null
        || !glob.matchesWholePath()
        || glob.matches(path)
        || inGuest(path).stream().anyMatch(glob::matches);
  }

  /** Whether a path below this directory can match. */
  boolean mayBeBelow(@Nullable Glob glob, byte[] directory) {
    return glob == null
        || glob.mayBeBelow(directory)
        || inGuest(directory).stream().anyMatch(glob::mayBeBelow)
        || aliases.stream().anyMatch(each -> each.source.startsWith(withSlash(directory)));
  }

  /** The best rank of a file's names. */
  int rank(PathRanking ranking, byte[] path) {
    int best = ranking.rank(path);
    for (byte[] name : inGuest(path)) {
      int rank = ranking.rank(name);
      if (rank != PathRanking.NONE && (best == PathRanking.NONE || rank < best)) {
        best = rank;
      }
    }
    return best;
  }

  private List<byte[]> inGuest(byte[] path) {
    if (aliases.isEmpty()) {
      return List.of();
    }
    String full = withSlash(path);
    return aliases.stream()
        .filter(each -> full.startsWith(each.source))
        .map(each -> withoutSlash(each.apply(full)))
        .toList();
  }

  static byte[] withoutSlash(String path) {
    return path.substring(0, Math.max(1, path.length() - 1)).getBytes(ISO_8859_1);
  }

  static String withSlash(byte[] path) {
    return path.length == 1 ? "/" : new String(path, ISO_8859_1) + "/";
  }
}
