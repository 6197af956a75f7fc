package io.intarsia.store;

import java.nio.file.Path;

/** Where a store is, or is to be created. */
public sealed interface StoreLocation permits StoreBackend {
  /** A directory of this host. */
  static StoreLocation of(Path directory) {
    return StoreBackend.of(directory);
  }

  /** Whether the store header or its copy exists and is accessible. */
  boolean exists();

  /** The host-local directory for the catalog and temporary files; a local store's own one. */
  Path directory();

  /** The name to show to users. */
  default String name() {
    return directory().toString();
  }
}
