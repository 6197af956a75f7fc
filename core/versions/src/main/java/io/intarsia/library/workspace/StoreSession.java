package io.intarsia.library.workspace;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.derived.DerivedFacts;
import io.intarsia.store.Access;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.gc.Gc;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A workspace's session with the chunk store, begun on first use. While it lasts, gc deletes no
 * pack that it may read. Not thread-safe.
 */
final class StoreSession {
  private final StoreBackend location;
  private final OpenedKeys keys;
  private final BooleanSupplier writable;
  private @Nullable Store store;
  private @Nullable GcSignal gcSignal;
  private @Nullable DerivedFacts facts;
  private boolean mayBeLost;

  StoreSession(StoreBackend location, OpenedKeys keys, BooleanSupplier writable) {
    this.location = location;
    this.keys = keys;
    this.writable = writable;
  }

  /** Continues the session of a store that has just been created. */
  void adopt(Store created) {
    store = created;
  }

  /** Takes over a newer session. The other object is left with the old one, to end it. */
  void swapWith(StoreSession newer) {
    Store old = store;
    store = newer.store;
    gcSignal = newer.gcSignal;
    facts = null;
    newer.store = old;
  }

  /** The damage to the store's files that was worked around. */
  List<IOException> damages() {
    if (store == null) {
      return List.of();
    }
    List<IOException> damages = new ArrayList<>(store.damages());
    List<String> healed = store.files().healed();
    if (!healed.isEmpty()) {
      String others = healed.size() == 1 ? "" : " and " + (healed.size() - 1) + " other packs";
      damages.add(
          new DamagedException(
              healed.getFirst(), "parity was used to reconstruct data from this pack" + others));
    }
    return damages;
  }

  /** An idle session of a cluster may have ended, for example with the recovery of its database. */
  void beginCall() {
    mayBeLost = store != null && location.host() != null;
  }

  Store store() throws IOException {
    if (mayBeLost) {
      mayBeLost = false;
      if (store != null && !location.coordination().live().containsKey(store.parts().sessionId())) {
        end();
      }
    }
    if (store == null) {
      gcSignal = new GcSignal(location);
      try {
        store =
            Store.open(location, writable.getAsBoolean() ? Access.WRITE : Access.READ, keys.get());
      } catch (DamagedException e) {
        store = openDamaged(e);
      }
    }
    return store;
  }

  DerivedFacts facts() throws IOException {
    Store open = store();
    if (facts == null) {
      facts = new DerivedFacts(open, writable.getAsBoolean() && open.damages().isEmpty());
    }
    return facts;
  }

  boolean isOpen() {
    return store != null;
  }

  /** Whether gc is waiting for this session to end. */
  boolean isGcWaiting() throws IOException {
    return store != null && gcSignal != null && gcSignal.isGiven();
  }

  /**
   * Ends a session that has written packs, because gc does not touch packs of an active session.
   */
  void endWriting() throws IOException {
    if (store != null && store.parts().packNumbers().get() > 0) {
      end();
    }
  }

  void end() throws IOException {
    Store ended = store;
    if (ended != null) {
      store = null;
      facts = null;
      ended.close();
      if (writable.getAsBoolean() && !location.isMirror()) {
        deleteCondemned();
      }
    }
  }

  private Store openDamaged(DamagedException damage) throws IOException {
    try {
      return Store.openDamaged(location, keys.get(), damage);
    } catch (StoreException e) {
      damage.addSuppressed(e);
      throw damage;
    }
  }

  /** If this fails, the next session to end or the next gc deletes them. */
  private void deleteCondemned() {
    try {
      Gc.deleteCondemned(location, keys.get());
    } catch (IOException e) {
      DebugLog.ignored("cannot delete the packs that gc has freed", e);
      return;
    }
  }
}
