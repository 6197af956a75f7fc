package io.intarsia.store.index;

import java.util.concurrent.atomic.AtomicLong;

/** The cost of lookups since the index was opened. Thread-safe. */
public final class LookupCounts {
  private final AtomicLong lookUps = new AtomicLong();
  private final AtomicLong entryPages = new AtomicLong();

  void lookedUp() {
    lookUps.incrementAndGet();
  }

  void touchedEntryPage() {
    entryPages.incrementAndGet();
  }

  /** Fingerprints that were looked up, known and unknown ones. */
  public long lookUps() {
    return lookUps.get();
  }

  /** Entry pages read by lookups, with repeats. Lookups answered by the filters read none. */
  public long entryPages() {
    return entryPages.get();
  }
}
