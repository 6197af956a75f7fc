package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Loads the short changed ranges of a disk into its cache while the check-in is planned. They
 * include the changed metadata, which the planner would otherwise request one block at a time, and
 * the rest must be read later anyway. Several threads may run it at once.
 */
final class ChangePrefetch implements Runnable {
  /** Longer ranges are usually file data. */
  private static final int MAX_RANGE_BYTES = 64 << 10;

  /** Reading a gap this short costs less than another request. */
  private static final int MAX_GAP_BYTES = 16 << 10;

  private static final int MAX_READ_BYTES = 128 << 10;

  private final ByteSource disk;
  private final ChangedRanges changes;
  private final BooleanSupplier isStopped;
  private long budgetBytes;
  private long position;

  private record Read(long offset, int length) {}

  ChangePrefetch(
      ByteSource disk, ChangedRanges changes, long budgetBytes, BooleanSupplier isStopped) {
    this.disk = disk;
    this.changes = changes;
    this.budgetBytes = budgetBytes;
    this.isStopped = isStopped;
  }

  @Override
  public void run() {
    byte[] buffer = new byte[MAX_READ_BYTES];
    try {
      for (Read read = next(); read != null; read = next()) {
        disk.read(read.offset, buffer, 0, read.length);
      }
    } catch (IOException e) {
      // The check-in reads the same range, and reports the error.
    }
  }

  private synchronized @Nullable Read next() throws IOException {
    while (budgetBytes > 0 && !isStopped.getAsBoolean()) {
      long start = changes.nextChanged(position);
      if (start >= disk.size()) {
        return null;
      }
      position = changes.nextSame(start);
      if (position - start <= MAX_RANGE_BYTES) {
        joinNeighbors(start + MAX_READ_BYTES);
        budgetBytes -= position - start;
        return new Read(start, (int) (position - start));
      }
    }
    return null;
  }

  /** Advances over the ranges that follow closely and end by {@code limit}. */
  private void joinNeighbors(long limit) throws IOException {
    while (true) {
      long start = changes.nextChanged(position);
      if (start >= disk.size()
          || start - position > MAX_GAP_BYTES
          || changes.nextSame(start) > limit) {
        return;
      }
      position = changes.nextSame(start);
    }
  }
}
