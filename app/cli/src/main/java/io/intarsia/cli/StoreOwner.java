package io.intarsia.cli;

import io.intarsia.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Whose a store is. Root may write in all of them, and what it writes there belongs to root: the
 * store's owner may then be kept out of it.
 */
final class StoreOwner {
  private StoreOwner() {}

  /**
   * What to do about a file that may not be used; empty unless it is somebody else's in a store.
   */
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
          return ": the file is owned by "
              + other
              + " but the store by "
              + owner
              + "; as root, run chown -R "
              + owner
              + " "
              + store;
        }
      }
      return "";
    } catch (IOException e) {
      return ""; // not even that may be seen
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
