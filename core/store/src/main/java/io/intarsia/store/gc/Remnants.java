package io.intarsia.store.gc;

import io.intarsia.store.PackId;
import io.intarsia.store.Store;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.StoredObject;
import io.intarsia.store.session.Condemned;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Marks what is left of roots that have lost data. Check-ins must not reuse an object above lost
 * data, so its packs are retired and not rewritten. Not thread-safe.
 */
final class Remnants {
  private final Store store;
  private final Marks marks;
  private final Set<PackId> pinned = new HashSet<>();

  Remnants(Store store, Marks marks) {
    this.store = store;
    this.marks = marks;
  }

  /** Leaves out lost data: a mark on it would revive the damaged pack that repair has condemned. */
  void mark(RootsSource.Incomplete incomplete) throws IOException {
    ReferenceWalk walk =
        new ReferenceWalk(
            store.reader(),
            object -> !incomplete.lostObjects().contains(object) && marks.markObject(object));
    ReferenceWalk.Visitor marking =
        new ReferenceWalk.Visitor() {
          @Override
          public boolean object(Fingerprint fingerprint, StoredObject object, int depth) {
            if (incomplete.isAffected().test(fingerprint)) {
              marks.view().places(fingerprint).forEach(place -> pinned.add(place.frame().pack()));
            }
            return true;
          }

          @Override
          public void chunk(Fingerprint chunk, Fingerprint referrer) throws IOException {
            if (!incomplete.isAffected().test(chunk)) {
              marks.markChunk(chunk);
            }
          }
        };
    for (Fingerprint root : incomplete.roots()) {
      walk.walk(root, marking);
    }
  }

  /** The packs that must not be rewritten. */
  Set<PackId> pinned() {
    return pinned;
  }

  /** Adds the retirement of the pinned packs to a plan's changes. */
  void retire(Map<PackId, Byte> changes, Condemned now) {
    pinned.stream()
        .filter(now::isLive)
        .forEach(pack -> changes.putIfAbsent(pack, Condemned.RETIRED));
  }
}
