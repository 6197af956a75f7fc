package io.intarsia.library.checkin.unchanged;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RangeList;
import java.io.IOException;
import java.util.Arrays;

/**
 * Narrows changed ranges to the blocks that differ. A dirty bitmap marks whole clusters, which also
 * contain blocks of unchanged files, and finding the owners of those may take a scan of all inodes.
 */
public final class DifferingBlocks {
  private static final int BLOCK_BYTES = 4 << 10;
  private static final int STEP_BYTES = 64 << 10;

  /** Comparing a cluster decompresses a frame of the base, which takes as long as this scan. */
  private static final int INODES_PER_STEP = 1024;

  private DifferingBlocks() {}

  /** Whether the comparison costs less than a scan of the inodes of this many files. */
  public static boolean isWorthwhile(RangeList changed, long files) {
    return Math.max(changed.count(), changed.bytes() / STEP_BYTES) <= files / INODES_PER_STEP;
  }

  /** Reads only the {@code changed} ranges, which both disks must contain. */
  public static RangeList of(RangeList changed, ByteSource now, ByteSource before)
      throws IOException {
    RangeList differing = new RangeList();
    changed.visit(
        0,
        now.size(),
        (from, to) -> {
          for (long start = from; start < to; start += STEP_BYTES) {
            int length = (int) Math.min(STEP_BYTES, to - start);
            compare(start, now.read(start, length), before.read(start, length), differing);
          }
        });
    return differing;
  }

  private static void compare(long start, byte[] now, byte[] before, RangeList differing) {
    for (int from = 0; from < now.length; from += BLOCK_BYTES) {
      int to = Math.min(now.length, from + BLOCK_BYTES);
      if (!Arrays.equals(now, from, to, before, from, to)) {
        differing.add(start + from, start + to);
      }
    }
  }
}
