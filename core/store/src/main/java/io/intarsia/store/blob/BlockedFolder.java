package io.intarsia.store.blob;

import io.intarsia.bytes.IoFunction;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A folder of service files or of the inventory that has turned into a regular file. Its files
 * count as missing, so that their spare copies are used and a repair can write them again.
 */
final class BlockedFolder {
  private BlockedFolder() {}

  /** Runs an operation on a key's file; throws {@link NoSuchFileException} if it is blocked. */
  static <T> T access(Path root, String key, IoFunction<Path, T> operation) throws IOException {
    try {
      return operation.apply(root.resolve(key));
    } catch (FileSystemException e) {
      throw e instanceof NoSuchFileException || find(root, key) == null
          ? e
          : new NoSuchFileException(key);
    }
  }

  /** Renames the file that blocks a key, if there is one. */
  static void clear(Path root, String key) throws IOException {
    Path file = find(root, key);
    if (file != null) {
      Files.move(
          file, file.resolveSibling(file.getFileName() + ".lost-" + System.currentTimeMillis()));
    }
  }

  private static @Nullable Path find(Path root, String key) {
    if (key.startsWith("service/") || key.startsWith("inventory/")) {
      for (int end = key.indexOf('/'); end >= 0; end = key.indexOf('/', end + 1)) {
        Path folder = root.resolve(key.substring(0, end));
        if (Files.isRegularFile(folder)) {
          return folder;
        }
      }
    }
    return null;
  }
}
