package io.intarsia.store.chunk;

import io.intarsia.bytes.table.ScratchLongs;

/**
 * A set of fingerprints, numbered from 0 in the order of their addition. Each takes 44 to 56 bytes
 * of {@link ScratchLongs}. Not thread-safe.
 */
public final class FingerprintSet {
  private final FingerprintList members = new FingerprintList();

  /** A member's hash in the upper half and its number plus 1 in the lower half; 0 if empty. */
  private ScratchLongs slots = new ScratchLongs();

  private long capacity = 1 << 8;

  /** Returns false if the fingerprint was already present. */
  public boolean add(Fingerprint fingerprint) {
    int before = size();
    return number(fingerprint) == before;
  }

  /** The number of a fingerprint, which is added if it is absent. */
  public int number(Fingerprint fingerprint) {
    long slot = slot(fingerprint);
    long known = slots.get(slot);
    if (known != 0) {
      return (int) known - 1;
    }
    members.add(fingerprint);
    slots.set(slot, hash(fingerprint) << Integer.SIZE | size());
    if (size() > capacity / 3 * 2) {
      grow();
    }
    return size() - 1;
  }

  /** The number of a fingerprint, or -1. */
  public int indexOf(Fingerprint fingerprint) {
    return (int) slots.get(slot(fingerprint)) - 1;
  }

  public boolean contains(Fingerprint fingerprint) {
    return indexOf(fingerprint) >= 0;
  }

  public int size() {
    return members.size();
  }

  /** Empties the set, and frees its temporary files at once. */
  public void clear() {
    members.clear();
    slots.clear();
  }

  private static long hash(Fingerprint fingerprint) {
    return Integer.toUnsignedLong(fingerprint.hashCode());
  }

  private long slot(Fingerprint fingerprint) {
    long hash = hash(fingerprint);
    for (long slot = hash & (capacity - 1); ; slot = (slot + 1) & (capacity - 1)) {
      long value = slots.get(slot);
      if (value == 0
          || (value >>> Integer.SIZE == hash && members.get((int) value - 1).equals(fingerprint))) {
        return slot;
      }
    }
  }

  private void grow() {
    ScratchLongs old = slots;
    slots = new ScratchLongs();
    capacity *= 2;
    for (long i = 0; i < capacity / 2; i++) {
      long value = old.get(i);
      if (value != 0) {
        long slot = (value >>> Integer.SIZE) & (capacity - 1);
        while (slots.get(slot) != 0) {
          slot = (slot + 1) & (capacity - 1);
        }
        slots.set(slot, value);
      }
    }
    old.clear();
  }
}
