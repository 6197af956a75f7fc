package io.intarsia.formats.filesystem.xfs.log;

import io.intarsia.bytes.BinarySearch;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OverlaySource;
import io.intarsia.bytes.table.LongColumn;
import io.intarsia.bytes.table.LongIntMap;
import io.intarsia.bytes.table.ScratchBytes;
import io.intarsia.bytes.work.Budget;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * Pages that are compressed and spill to a scratch file if there are many. Reads are thread-safe
 * once writing ends.
 */
final class PackedPages {
  static final int PAGE_BYTES = 4096;

  /** Enough for a typical log, whose pages are read many times. */
  private static final int MAX_PLAIN_PAGES = Budget.scaled(8 << 20) / PAGE_BYTES;

  /** The pages of the first rows. The handles are those of the later rows. */
  private final byte[][] plain = new byte[MAX_PLAIN_PAGES][];

  /** Pages that are shorter than {@link #PAGE_BYTES} are compressed. */
  private final ScratchBytes bytes = new ScratchBytes();

  private final LongIntMap rows = new LongIntMap();
  private final LongColumn handles = new LongColumn();

  int count() {
    return rows.size();
  }

  /** Adds or replaces a page, whose array it may keep. Returns the scratch bytes used. */
  int put(long number, byte[] page, Deflater deflater) {
    boolean isNew = rows.putIfAbsent(number, rows.size());
    int row = rows.get(number);
    if (row < MAX_PLAIN_PAGES) {
      plain[row] = page;
      return 0;
    }
    byte[] packed = new byte[PAGE_BYTES];
    deflater.reset();
    deflater.setInput(page);
    deflater.finish();
    int length = deflater.deflate(packed);
    byte[] stored =
        deflater.finished() && length < PAGE_BYTES ? Arrays.copyOf(packed, length) : page;
    long handle = bytes.add(stored);
    if (isNew) {
      handles.add(handle);
    } else {
      handles.set(row - MAX_PLAIN_PAGES, handle);
    }
    return stored.length;
  }

  boolean contains(long number) {
    return rows.containsKey(number);
  }

  /** A page that is present. A caller that changes it must {@link #put} it again. */
  byte[] get(long number) {
    int row = rows.get(number);
    byte[] stored =
        row < MAX_PLAIN_PAGES ? plain[row] : bytes.get(handles.get(row - MAX_PLAIN_PAGES));
    if (stored.length == PAGE_BYTES) {
      return stored;
    }
    byte[] page = new byte[PAGE_BYTES];
    try (Inflater inflater = new Inflater(true)) {
      inflater.setInput(stored);
      inflater.inflate(page);
    } catch (DataFormatException e) {
      throw new IllegalStateException("a scratch file is corrupt", e);
    }
    return page;
  }

  /** A source in which these pages replace those of another. No page may be added later. */
  OverlaySource over(ByteSource base) {
    long[] numbers = rows.keys().sorted().toArray();
    return new OverlaySource(base, PAGE_BYTES) {
      @Override
      public long nextReplaced(long number) {
        int next = BinarySearch.first(0, numbers.length, i -> numbers[i] >= number);
        return next < numbers.length ? numbers[next] : Long.MAX_VALUE;
      }

      @Override
      protected void readReplaced(long number, int inPage, byte[] target, int at, int count) {
        System.arraycopy(get(number), inPage, target, at, count);
      }
    };
  }
}
