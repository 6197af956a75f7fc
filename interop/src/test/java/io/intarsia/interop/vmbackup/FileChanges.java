package io.intarsia.interop.vmbackup;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.library.checkin.ChangedRanges;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Random;
import java.util.function.BooleanSupplier;

/** The units in which two disk files differ, plus a few random unchanged ones. */
final class FileChanges implements ChangedRanges {
  private static final int BUFFER_BYTES = 64 << 10;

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
    try (ByteSource old = FileSource.open(before);
        ByteSource now = FileSource.open(after)) {
      FileChanges changes = new FileChanges(unit, now.size());
      changes.addDifferences(old, now);
      for (int i = 0; i < Math.ceilDiv(now.size(), unit); i++) {
        if (!changes.changed.get(i) && isAdded.getAsBoolean()) {
          changes.changed.set(i);
        }
      }
      return changes;
    }
  }

  /** Skips the holes that both files have. */
  private void addDifferences(ByteSource old, ByteSource now) throws IOException {
    long common = Math.min(old.size(), size);
    byte[] left = new byte[BUFFER_BYTES];
    byte[] right = new byte[BUFFER_BYTES];
    for (long at = 0; at < common; ) {
      int length = (int) Math.min(BUFFER_BYTES, common - at);
      old.read(at, left, 0, length);
      now.read(at, right, 0, length);
      for (int from = 0; from < length; ) {
        int same = Arrays.mismatch(left, from, length, right, from, length);
        if (same < 0) {
          break;
        }
        long index = (at + from + same) / unit;
        changed.set((int) index);
        from = (int) ((index + 1) * unit - at);
      }
      at = Math.min(old.nextData(at + length), now.nextData(at + length));
    }
    if (size > common) {
      changed.set((int) (common / unit), (int) Math.ceilDiv(size, unit));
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
