package io.intarsia.remote.client;

import io.intarsia.library.EditService;
import io.intarsia.library.manifest.Kinds;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Predicts the objects that a walk of file trees reads next: those below the objects that it read
 * last. The predictions grow with each miss, so a single lookup fetches little. Thread-safe.
 */
final class NextObjects {
  private static final int GROWTH_PER_MISS = 4;
  private static final int MAX_PENDING = 1 << 16;

  private final LinkedHashSet<Fingerprint> pending = new LinkedHashSet<>();
  private final Function<Fingerprint, byte @Nullable []> cache;
  private int count;

  /** The {@code cache} has the encoded objects that were fetched. */
  NextObjects(Function<Fingerprint, byte @Nullable []> cache) {
    this.cache = cache;
  }

  synchronized void wasRead(StoredObject object) {
    if (object.kind() != Kinds.DISK && object.kind() != Kinds.BLOCK_MAP_NODE) {
      object.objectRefs().reversed().forEach(pending::addFirst);
    }
    while (pending.size() > MAX_PENDING) {
      pending.removeLast();
    }
  }

  /** Continues the walk through the cached objects, and returns the missing ones that it meets. */
  synchronized List<Fingerprint> afterMiss() throws IOException {
    count = Math.min(count + GROWTH_PER_MISS, EditService.MAX_PARTS);
    List<Fingerprint> missing = new ArrayList<>();
    Set<Fingerprint> seen = new HashSet<>();
    while (missing.size() < count && !pending.isEmpty()) {
      Fingerprint name = pending.removeFirst();
      if (seen.add(name)) {
        byte[] cached = cache.apply(name);
        if (cached == null) {
          missing.add(name);
        } else {
          wasRead(StoredObject.decode(cached));
        }
      }
    }
    missing.reversed().forEach(pending::addFirst); // the next miss continues below them
    return missing;
  }
}
