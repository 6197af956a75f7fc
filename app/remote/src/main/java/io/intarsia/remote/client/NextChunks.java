package io.intarsia.remote.client;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.bytes.work.Budget;
import io.intarsia.library.EditService;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.StoredObject;
import java.util.List;
import java.util.function.Predicate;

/**
 * Predicts the chunks that are read next: those that the reader has announced, or else the other
 * files of a directory or chunks of a file, more of them with each miss. Thread-safe.
 */
final class NextChunks {
  static final int MAX_KNOWN = Budget.scaled(1 << 17);
  private static final int FIRST_COUNT = 8;
  private static final int GROWTH_FACTOR = 4;

  private final Predicate<Fingerprint> isMissing;
  private final RecentlyUsed<Fingerprint, Siblings> siblings = new RecentlyUsed<>(MAX_KNOWN);
  private List<Fingerprint> announced = List.of();

  private static final class Siblings {
    private final List<Fingerprint> names;
    private int count = FIRST_COUNT;

    Siblings(List<Fingerprint> names) {
      this.names = names;
    }
  }

  NextChunks(Predicate<Fingerprint> isMissing) {
    this.isMissing = isMissing;
  }

  /** Replaces the previous announcement. */
  synchronized void announce(List<Fingerprint> names) {
    announced = names;
  }

  synchronized void wasRead(StoredObject object) {
    List<Fingerprint> names = object.chunkRefs();
    Siblings known = names.isEmpty() ? null : siblings.known(names.getFirst());
    if (known == null || !known.names.equals(names)) {
      Siblings all = new Siblings(names);
      names.forEach(name -> siblings.put(name, all));
    }
  }

  synchronized List<Fingerprint> afterMiss(Fingerprint name) {
    int index = announced.indexOf(name);
    if (index >= 0) {
      return announced.stream().skip(index).filter(isMissing).limit(EditService.MAX_PARTS).toList();
    }
    Siblings all = siblings.known(name);
    if (all == null) {
      return List.of();
    }
    int count = all.count;
    all.count = Math.min(count * GROWTH_FACTOR, EditService.MAX_PARTS);
    return all.names.stream().skip(all.names.indexOf(name)).filter(isMissing).limit(count).toList();
  }
}
