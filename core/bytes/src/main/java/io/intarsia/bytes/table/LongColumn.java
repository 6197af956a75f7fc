package io.intarsia.bytes.table;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A growable array of longs for tables with millions of rows. It grows page by page, without
 * copying. A page stores differences from its first value, in 0, 2, 4 or 8 bytes each, so similar
 * neighbors take little memory. Several threads may read while none writes.
 */
public final class LongColumn {
  private static final int PAGE_BITS = 10;
  private static final int PAGE_ROWS = 1 << PAGE_BITS;

  /** Each is a short[], an int[], a long[], or null while all its values are equal. */
  private @Nullable Object[] pages = new Object[1];

  private long[] bases = new long[1];
  private int size;

  public int size() {
    return size;
  }

  public long get(int row) {
    int page = Objects.checkIndex(row, size) >> PAGE_BITS;
    return bases[page] + read(pages[page], row & (PAGE_ROWS - 1));
  }

  /** For a column that holds only ints. */
  public int getInt(int row) {
    return (int) get(row);
  }

  public void add(long value) {
    int page = size >> PAGE_BITS;
    if (page == pages.length) {
      pages = Arrays.copyOf(pages, 2 * page);
      bases = Arrays.copyOf(bases, 2 * page);
    }
    if (size % PAGE_ROWS == 0) {
      bases[page] = value;
    }
    set(size++, value);
  }

  public void set(int row, long value) {
    int page = Objects.checkIndex(row, size) >> PAGE_BITS;
    long difference = value - bases[page];
    while (!write(pages[page], row & (PAGE_ROWS - 1), difference)) {
      pages[page] = widen(pages[page]);
    }
  }

  /** Keeps at most the first {@code rows}, and frees the other pages. */
  public void truncate(int rows) {
    if (rows < size) {
      Arrays.fill(pages, Math.ceilDiv(rows, PAGE_ROWS), Math.ceilDiv(size, PAGE_ROWS), null);
      size = rows;
    }
  }

  private static long read(@Nullable Object page, int at) {
    if (page instanceof short[] shorts) {
      return shorts[at];
    }
    if (page instanceof int[] ints) {
      return ints[at];
    }
    return page instanceof long[] longs ? longs[at] : 0;
  }

  /** Returns false if the page is too narrow. */
  @SuppressWarnings("IfChainToSwitch") // a type switch is slow until it is compiled
  private static boolean write(@Nullable Object page, int at, long difference) {
    if (page instanceof short[] shorts && difference == (short) difference) {
      shorts[at] = (short) difference;
    } else if (page instanceof int[] ints && difference == (int) difference) {
      ints[at] = (int) difference;
    } else if (page instanceof long[] longs) {
      longs[at] = difference;
    } else {
      return page == null && difference == 0;
    }
    return true;
  }

  private static Object widen(@Nullable Object page) {
    if (page == null) {
      return new short[PAGE_ROWS];
    }
    Object wider = page instanceof short[] ? new int[PAGE_ROWS] : new long[PAGE_ROWS];
    for (int at = 0; at < PAGE_ROWS; at++) {
      write(wider, at, read(page, at));
    }
    return wider;
  }
}
