package io.intarsia.library.checkin.unchanged;

import io.intarsia.formats.filesystem.InodeTable;
import java.io.IOException;
import java.util.BitSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Searches inode groups in widening circles. Files that were created together have neighboring
 * inodes and neighboring blocks, and their directory is usually close by.
 */
final class NearbyGroups {
  /** Few, wide circles, because each one decompresses the frames around the centers again. */
  private static final int FIRST_RADIUS_INODES = 512;

  private static final int GROWTH = 32;

  @FunctionalInterface
  interface Visitor {
    void group(int group) throws IOException;
  }

  private NearbyGroups() {}

  /**
   * Visits each group at most once until the search is done. It starts around the given inodes, and
   * at the first group, which holds the root and the file system's own files.
   */
  static void search(
      InodeTable table, Supplier<LongStream> inodes, BooleanSupplier isDone, Visitor visitor)
      throws IOException {
    BitSet searched = new BitSet();
    long radius = FIRST_RADIUS_INODES / table.groupSize();
    while (searched.nextClearBit(0) < table.groups() && !isDone.getAsBoolean()) {
      IntStream centers = IntStream.concat(IntStream.of(0), inodes.get().mapToInt(table::group));
      for (int center : centers.sorted().toArray()) {
        long last = Math.min(table.groups() - 1L, center + radius);
        int group = searched.nextClearBit((int) Math.max(0, center - radius));
        for (; group <= last; group = searched.nextClearBit(group)) {
          searched.set(group);
          visitor.group(group);
        }
      }
      radius = Math.max(1, GROWTH * radius);
    }
  }
}
