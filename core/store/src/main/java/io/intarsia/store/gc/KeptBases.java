package io.intarsia.store.gc;

import io.intarsia.bytes.table.LongIntMap;
import java.util.function.ObjIntConsumer;

/**
 * For each chunk that is live only as a delta base: the pack that it is charged to, and whether a
 * live chunk needs it. Uses 18 to 36 bytes per base.
 */
final class KeptBases {
  private static final int SEGMENT_SHIFT = 40;

  /** The values are the owner, shifted left, and a bit for {@link #isWanted}. */
  private final LongIntMap bases = new LongIntMap();

  /** The number of the pack that a base is charged to; -1 if none. */
  int owner(Marks.Entry base) {
    int value = bases.get(key(base));
    return value == LongIntMap.ABSENT ? -1 : value >>> 1;
  }

  /** Whether a live chunk needs this base, which must have an owner. */
  boolean isWanted(Marks.Entry base) {
    return (bases.get(key(base)) & 1) != 0;
  }

  void put(Marks.Entry base, int owner, boolean wanted) {
    bases.put(key(base), (owner << 1) | (wanted ? 1 : 0));
  }

  /** Visits each base with its owner. */
  void forEach(ObjIntConsumer<Marks.Entry> visitor) {
    bases.keys().forEach(key -> visitor.accept(entry(key), bases.get(key) >>> 1));
  }

  private static long key(Marks.Entry base) {
    return ((long) base.segment() << SEGMENT_SHIFT) | base.number();
  }

  private static Marks.Entry entry(long key) {
    return new Marks.Entry((int) (key >>> SEGMENT_SHIFT), key & ((1L << SEGMENT_SHIFT) - 1));
  }
}
