package io.intarsia.library.edited;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.intarsia.library.manifest.DirectoryCursor;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.view.MountedPath;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the package manager wrote in an edit that also changed packages: the files of those
 * packages, and those that date from between its first and its last write to its database.
 *
 * @param first null if the database does not show it
 * @param shipped without a leading {@code /usr}, since {@code /bin} may be a link
 */
record PackageRun(@Nullable DirectoryEntry first, DirectoryEntry last, Set<String> shipped) {
  private static final String LISTS = "/var/lib/dpkg/info";
  private static final int MAX_SHIPPED = 200_000;
  private static final Comparator<DirectoryEntry> BY_TIME =
      Comparator.comparingLong(DirectoryEntry::mtimeSeconds)
          .thenComparingInt(DirectoryEntry::mtimeNanos);

  /** Null if both have the same packages. */
  static @Nullable PackageRun between(LinuxTree before, LinuxTree after) throws IOException {
    DirectoryEntry last = after.database();
    if (before.hasSamePackages(after)) {
      return null;
    }
    MountedPath lists = after.find(LISTS);
    DirectoryEntry first = lists == null ? null : last;
    Set<String> shipped = new HashSet<>();
    DirectoryCursor cursor = after.list(lists);
    for (DirectoryEntry list = cursor.next(); list != null; list = cursor.next()) {
      if (first != null
          && new String(list.name(), ISO_8859_1).endsWith(".list")
          && BY_TIME.compare(list, before.database()) >= 0) {
        first = BY_TIME.compare(list, first) < 0 ? list : first;
        String text = after.text(list);
        if (text != null && shipped.size() < MAX_SHIPPED) {
          text.lines()
              .filter(path -> !EditFinder.belongsToPrograms(path))
              .forEach(path -> shipped.add(withoutUsr(path)));
        }
      }
    }
    return new PackageRun(first, last, shipped);
  }

  /**
   * @param entry for a deleted file, that of the nearest directory which still exists
   */
  boolean hasWritten(String path, DirectoryEntry entry) {
    return BY_TIME.compare(entry, last) <= 0
        && (first == null
            || BY_TIME.compare(entry, first) >= 0
            || shipped.contains(withoutUsr(path)));
  }

  private static String withoutUsr(String path) {
    return path.startsWith("/usr/") ? path.substring("/usr".length()) : path;
  }
}
