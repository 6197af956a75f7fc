package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.table.LongColumn;
import io.intarsia.bytes.table.LongIntMap;

/**
 * A map from inode numbers to ints. Neighboring numbers share a hash table entry, so the dense
 * numbers of most file systems take about 8 bytes each. Sparse ones take up to 68.
 */
public final class InodeMap {
  static final int ABSENT = LongIntMap.ABSENT;
  private static final int GROUP_BITS = 3;
  private static final int GROUP_SIZE = 1 << GROUP_BITS;

  private final LongIntMap firstRows = new LongIntMap();
  private final LongColumn values = new LongColumn();

  int get(long inode) {
    int first = firstRows.get(inode >>> GROUP_BITS);
    return first == ABSENT ? ABSENT : values.getInt(first + (int) (inode & (GROUP_SIZE - 1)));
  }

  /** Returns whether the inode was absent; a present one keeps its value. */
  public boolean putIfAbsent(long inode, int value) {
    int first = firstRows.get(inode >>> GROUP_BITS);
    if (first == ABSENT) {
      first = values.size();
      firstRows.put(inode >>> GROUP_BITS, first);
      for (int i = 0; i < GROUP_SIZE; i++) {
        values.add(ABSENT);
      }
    }
    int row = first + (int) (inode & (GROUP_SIZE - 1));
    boolean isAbsent = values.get(row) == ABSENT;
    if (isAbsent) {
      values.set(row, value);
    }
    return isAbsent;
  }
}
