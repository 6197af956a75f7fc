package io.intarsia.library.workspace;

import io.intarsia.store.StoreBackend;
import io.intarsia.store.crypt.KeyRing;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.StoreKeys;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The keys of a store, opened at first use and shared by all workspaces. Thread-safe. */
final class OpenedKeys {
  private final StoreBackend location;
  private final KeySource source;
  private volatile @Nullable StoreKeys keys;

  /** Takes the keys if they are already open. */
  OpenedKeys(StoreBackend location, KeySource source, @Nullable StoreKeys keys) {
    this.location = location;
    this.source = source;
    this.keys = keys;
  }

  /** Asks the source once, if the store is encrypted. */
  synchronized StoreKeys get() throws IOException {
    if (keys == null) {
      keys = StoreKeys.open(location, source);
    }
    return keys;
  }

  /**
   * Follows a rotation, and returns the slot in use or 0. Keys that are not open yet stay so, since
   * that might prompt.
   */
  int check() throws IOException {
    if (keys instanceof KeyRing ring) {
      ring.epochNow();
      OldCaches.drop(location, ring);
      return ring.slotId();
    }
    return 0;
  }
}
