package io.intarsia.cluster;

import io.intarsia.store.error.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Which store a host's directory is for. Two stores would each take the other's catalog for damaged
 * and its live images for discarded ones.
 */
final class HostStore {
  private static final String FILE = "store";

  private HostStore() {}

  /** Has the directory belong to a store from now on, unless it belongs to one. */
  static void own(Path directory, String store) {
    try {
      HostValue.of(directory.resolve(FILE), word -> !word.isEmpty(), store);
    } catch (IOException e) {
      return; // a full disk can be read on: the next command notes it
    }
  }

  /**
   * To be asked before anything in the directory is used.
   *
   * @throws ClusterException if it belongs to another store
   */
  static void require(Path directory, String store) throws IOException {
    Path file = directory.resolve(FILE);
    if (Files.exists(file) && !List.of("", store).contains(Files.readString(file).strip())) {
      throw another(directory);
    }
  }

  /**
   * To be asked before a store is made.
   *
   * @throws ClusterException if the directory belongs to one
   */
  static void requireNone(Path directory) throws ClusterException {
    if (Files.exists(directory.resolve(FILE))) {
      throw another(directory);
    }
  }

  private static ClusterException another(Path directory) {
    return new ClusterException(
        directory
            + " contains local data of another store: set a different local.directory in the"
            + " cluster file, or delete the directory if that store no longer exists");
  }
}
