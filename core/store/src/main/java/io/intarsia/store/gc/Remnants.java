package io.intarsia.store.gc;

import io.intarsia.store.PackId;
import io.intarsia.store.Store;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.StoredObject;
import io.intarsia.store.session.Condemned;
import io.intarsia.store.verify.LossWalk;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Marks what is left of roots that have lost data. Check-ins must not reuse an object above lost
 * data, so its packs are retired and not rewritten. Not thread-safe.
 */
final class Remnants implements ReferenceWalk.Visitor {
  private final Store store;
  private final Marks marks;
  private final Set<PackId> pinned = new HashSet<>();
  private @Nullable LossWalk losses;

  Remnants(Store store, Marks marks) {
    this.store = store;
    this.marks = marks;
  }

  void mark(Collection<Fingerprint> roots) throws IOException {
    for (Fingerprint root : roots) {
      losses().walk(root);
      // A mark on lost data would revive the damaged pack that repair has condemned.
      new ReferenceWalk(
              store.reader(),
              object -> !losses().lostObjects().contains(object) && marks.markObject(object))
          .walk(root, this);
    }
  }

  private LossWalk losses() throws IOException {
    if (losses == null) {
      losses = LossWalk.of(store);
    }
    return losses;
  }

  @Override
  public boolean object(Fingerprint fingerprint, StoredObject object, int depth)
      throws IOException {
    if (losses().isAffected(fingerprint)) {
      marks.view().places(fingerprint).forEach(place -> pinned.add(place.frame().pack()));
    }
    return true;
  }

  @Override
  public void chunk(Fingerprint chunk, Fingerprint referrer) throws IOException {
    if (!losses().isAffected(chunk)) {
      marks.markChunk(chunk);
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
