package io.intarsia.interop;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.library.checkin.ChangedRanges;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Random;
import java.util.function.BooleanSupplier;

/** The units in which two disk files differ, plus a few random unchanged ones. */
final class FileChanges implements ChangedRanges {
  private final BitSet changed = new BitSet();
  private final int unit;
  private final long size;

  private FileChanges(int unit, long size) {
    this.unit = unit;
    this.size = size;
  }

  static FileChanges between(Path before, Path after, int unit, Random random) throws IOException {
    return between(before, after, unit, () -> random.nextInt(1000) == 0);
  }

  /** Only the units that differ. */
  static FileChanges between(Path before, Path after, int unit) throws IOException {
    return between(before, after, unit, () -> false);
  }

  private static FileChanges between(Path before, Path after, int unit, BooleanSupplier isAdded)
      throws IOException {
    try (FileChannel old = FileChannel.open(before);
        FileChannel now = FileChannel.open(after);
        ByteSource oldData = FileSource.open(before);
        ByteSource newData = FileSource.open(after)) {
      FileChanges changes = new FileChanges(unit, now.size());
      var left = old.map(MapMode.READ_ONLY, 0, old.size());
      var right = now.map(MapMode.READ_ONLY, 0, now.size());
      long nextData = -1;
      for (int at = 0; at < right.capacity(); at += unit) {
        int length = Math.min(unit, right.capacity() - at);
        // Reading a hole would fill the page cache with zeros.
        if (nextData < at && at < left.capacity()) {
          nextData = Math.min(oldData.nextData(at), newData.nextData(at));
        }
        boolean same =
            at + length <= left.capacity()
                && (at + length <= nextData
                    || left.slice(at, length).equals(right.slice(at, length)));
        changes.changed.set(at / unit, !same || isAdded.getAsBoolean());
      }
      return changes;
    }
  }

  /** Bytes of the units that may differ. */
  long bytes() {
    return (long) changed.cardinality() * unit;
  }

  @Override
  public long nextChanged(long offset) {
    return first(offset, changed.nextSetBit((int) (offset / unit)));
  }

  @Override
  public long nextSame(long offset) {
    return first(offset, changed.nextClearBit((int) (offset / unit)));
  }

  private long first(long offset, int found) {
    return found < 0 ? size : Math.min(size, Math.max(offset, (long) found * unit));
  }
}
