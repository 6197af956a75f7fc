package io.intarsia.bytes.table;

import io.intarsia.bytes.work.Budget;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An unbounded array of longs, initially all 0, for tables that grow with the number of files. The
 * first few megabytes are on the heap, and the rest is in {@link ScratchPages}. Garbage collection
 * frees both. Concurrent reads are safe while nothing is written.
 */
public final class ScratchLongs {
  private static final int HEAP_LONGS = Budget.scaled(1 << 20);

  private final int heapLongs;
  private long[] head = new long[0];
  private @Nullable ScratchPages tail;

  public ScratchLongs() {
    this(HEAP_LONGS);
  }

  ScratchLongs(int heapLongs) {
    this.heapLongs = heapLongs;
  }

  public long get(long index) {
    if (index < head.length) {
      return head[(int) index];
    }
    return index < heapLongs || tail == null ? 0 : tail.get(index - heapLongs);
  }

  public void set(long index, long value) {
    if (index < heapLongs) {
      if (index >= head.length) {
        head = Arrays.copyOf(head, (int) Math.min(heapLongs, 2 * Long.highestOneBit(index | 16)));
      }
      head[(int) index] = value;
      return;
    }
    if (tail == null) {
      tail = new ScratchPages();
    }
    tail.set(index - heapLongs, value);
  }

  public long heapBytes() {
    return (long) Long.BYTES * head.length;
  }

  /** Resets all values to 0, and frees the temporary file at once. */
  public void clear() {
    head = new long[0];
    if (tail != null) {
      tail.free();
      tail = null;
    }
  }
}
