package io.intarsia.cli;

import io.intarsia.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Diagnoses permission errors caused by files in a store that belong to someone other than the
 * store's owner, typically because root wrote them.
 */
final class StoreOwner {
  private StoreOwner() {}

  /** Returns advice for an inaccessible file, or "" unless it is in a store with another owner. */
  static String remedy(Path denied) {
    Path store = storeOf(denied);
    if (store == null) {
      return "";
    }
    try {
      String owner = Files.getOwner(store).getName();
      for (Path at = denied; at != null && !at.equals(store); at = at.getParent()) {
        String other = Files.exists(at) ? Files.getOwner(at).getName() : owner;
        if (!other.equals(owner)) {
          return "; the file belongs to %s, but the store belongs to %s; as root, run chown -R %2$s %3$s"
              .formatted(other, owner, store);
        }
      }
      return "";
    } catch (IOException e) {
      return ""; // the owners cannot be read either
    }
  }

  private static @Nullable Path storeOf(Path file) {
    Path folder = file.getParent();
    while (folder != null && !(Store.exists(folder) && Files.exists(folder.resolve("locks")))) {
      folder = folder.getParent();
    }
    return folder;
  }
}
