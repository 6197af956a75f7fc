package io.intarsia.store.repair;

import io.intarsia.store.StoreBackend;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.session.Condemned;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.Session;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Replaces a damaged {@code condemned} by one that names no pack. */
public final class CondemnedReset {
  private CondemnedReset() {}

  /**
   * Replaces the file, with an epoch later than any live session has seen. The caller must then
   * rebuild the index, which retires incomplete objects.
   */
  public static void run(StoreBackend location, StoreKeys keys) throws IOException {
    Coordination coordination = location.coordination();
    try (Session session = coordination.begin();
        var _ = coordination.lock(Coordination.Lock.GC);
        var _ = coordination.lock(Coordination.Lock.INDEX);
        var _ = coordination.lock(Coordination.Lock.COMMIT)) {
      Map<Long, Long> others = new HashMap<>(coordination.sweep());
      others.remove(session.id());
      long epoch = 0;
      for (long seen : others.values()) {
        if (seen != Session.ALL_SEEN) {
          epoch = Math.max(epoch, seen);
        }
      }
      new Condemned(epoch + 1, Map.of()).write(keys.blobs(location.blobs(session.name())));
    }
  }
}
