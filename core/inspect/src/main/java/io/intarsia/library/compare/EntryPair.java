package io.intarsia.library.compare;

import io.intarsia.library.manifest.DirectoryEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The entries that two trees have at one path, one possibly null.
 *
 * @param path absolute, prefixed with the partition outside the root file system
 */
public record EntryPair(byte[] path, @Nullable DirectoryEntry a, @Nullable DirectoryEntry b) {
  /** Null if the entries are equal apart from their descendants. */
  @Nullable FileDifference difference() {
    if (a == null || b == null) {
      return new FileDifference(
          a == null ? FileDifference.Kind.ADDED : FileDifference.Kind.REMOVED, path, List.of());
    }
    List<String> changed = EntryDifference.between(a, b);
    return changed.isEmpty()
        ? null
        : new FileDifference(FileDifference.Kind.MODIFIED, path, changed);
  }
}
