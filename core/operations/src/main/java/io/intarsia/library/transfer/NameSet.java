package io.intarsia.library.transfer;

import io.intarsia.bytes.table.ScratchLongs;
import io.intarsia.store.chunk.Fingerprint;

/**
 * A set of names that keeps only the first 64 bits of each, using up to 22 bytes of {@link
 * ScratchLongs} per name. It is infeasible to craft a chunk whose name shares these bits with a
 * given one. Thread-safe.
 */
public final class NameSet {
  private ScratchLongs slots = new ScratchLongs();
  private long capacity = 1 << 8;
  private long size;

  public synchronized void add(Fingerprint name) {
    long slot = slot(word(name));
    if (slots.get(slot) == 0) {
      slots.set(slot, word(name));
      if (++size > capacity / 4 * 3) {
        grow();
      }
    }
  }

  public synchronized boolean contains(Fingerprint name) {
    return slots.get(slot(word(name))) != 0;
  }

  /** An empty slot is zero. */
  private static long word(Fingerprint name) {
    return name.word(0) == 0 ? 1 : name.word(0);
  }

  /** The slot of a word, or the empty slot where it would go. */
  private long slot(long word) {
    for (long slot = (word ^ (word >>> 32)) & (capacity - 1);
        ;
        slot = (slot + 1) & (capacity - 1)) {
      long found = slots.get(slot);
      if (found == 0 || found == word) {
        return slot;
      }
    }
  }

  private void grow() {
    ScratchLongs old = slots;
    slots = new ScratchLongs();
    capacity *= 2;
    for (long i = 0; i < capacity / 2; i++) {
      long word = old.get(i);
      if (word != 0) {
        slots.set(slot(word), word);
      }
    }
    old.clear();
  }
}
