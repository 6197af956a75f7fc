package io.intarsia.backup.take;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Zeros;
import io.intarsia.library.checkin.ChangedRanges;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Detects a disk that was shrunk and grown back to its old size. That turns its tail into a hole
 * without marking anything in a dirty bitmap. Only a bounded sample is checked.
 */
final class Truncation {
  private static final int BLOCK_BYTES = 1 << 20;
  private static final int MAX_HOLES = 16;
  private static final int MAX_READS = 16;

  record Hole(long start, long end) {}

  private Truncation() {}

  /** The last holes of a disk, without the partial blocks at their edges. */
  static List<Hole> lastHoles(ByteSource disk) throws IOException {
    List<Hole> holes = new ArrayList<>();
    for (long pos = disk.nextHole(0); pos < disk.size(); pos = disk.nextHole(pos)) {
      long start = Math.ceilDiv(pos, BLOCK_BYTES) * BLOCK_BYTES;
      pos = disk.nextData(pos);
      if (start + BLOCK_BYTES <= pos) {
        holes.add(new Hole(start, pos / BLOCK_BYTES * BLOCK_BYTES));
      }
    }
    return holes.subList(Math.max(0, holes.size() - MAX_HOLES), holes.size());
  }

  /** Whether the stored disk has data in one of the holes, outside the changed ranges. */
  static boolean erasedData(List<Hole> holes, ByteSource stored, ChangedRanges changes)
      throws IOException {
    byte[] buffer = new byte[BLOCK_BYTES];
    int reads = 0;
    for (Hole hole : holes.reversed()) {
      long pos = stored.nextData(hole.start);
      while (pos < hole.end && reads < MAX_READS) {
        int length =
            (int) Math.min(BLOCK_BYTES, Math.min(hole.end, changes.nextChanged(pos)) - pos);
        if (length > 0) {
          reads++;
          stored.read(pos, buffer, 0, length);
          if (!Zeros.isZero(buffer, 0, length)) {
            return true;
          }
        }
        pos = stored.nextData(length > 0 ? pos + length : changes.nextSame(pos));
      }
    }
    return false;
  }
}
