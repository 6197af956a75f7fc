package io.intarsia.library.index;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.work.Budget;
import java.io.IOException;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** A bounded cache of the pages of an index's parts. Not thread-safe. */
final class IndexPages {
  private static final int PAGE_BITS = 14;
  private static final int PAGE_BYTES = 1 << PAGE_BITS;
  private static final int MAX_PAGES = Budget.scaled(24 << 20) / PAGE_BYTES;

  /** Oldest first. */
  private final ArrayDeque<Loaded> loaded = new ArrayDeque<>();

  private record Loaded(byte[] @Nullable [] pages, int number, byte[] page) {}

  /** Where the bytes of a part are kept. */
  @FunctionalInterface
  interface Source {
    void read(int position, byte[] into, int length) throws IOException;
  }

  /** The bytes of one part. */
  final class Bytes {
    private final int length;
    private final byte[] @Nullable [] pages;
    private final Source source;

    Bytes(int length, Source source) {
      this.length = length;
      this.source = source;
      this.pages = new byte[Math.ceilDiv(length, PAGE_BYTES)][];
    }

    int length() {
      return length;
    }

    int u8(int at) throws IOException {
      return page(at)[at & (PAGE_BYTES - 1)] & 0xff;
    }

    /** The position must be a multiple of 4. */
    int i32(int at) throws IOException {
      return LittleEndian.i32(page(at), at & (PAGE_BYTES - 1));
    }

    byte[] read(int at, int count) throws IOException {
      byte[] bytes = new byte[count];
      for (int done = 0; done < count; ) {
        int from = (at + done) & (PAGE_BYTES - 1);
        int step = Math.min(count - done, PAGE_BYTES - from);
        System.arraycopy(page(at + done), from, bytes, done, step);
        done += step;
      }
      return bytes;
    }

    /** The result is valid only until another page is loaded. */
    private byte[] page(int at) throws IOException {
      byte[] page = pages[at >>> PAGE_BITS];
      return page != null ? page : load(at >>> PAGE_BITS);
    }

    private byte[] load(int number) throws IOException {
      byte[] page = loaded.size() < MAX_PAGES ? new byte[PAGE_BYTES] : evict();
      int start = number << PAGE_BITS;
      source.read(start, page, Math.min(PAGE_BYTES, length - start));
      pages[number] = page;
      loaded.add(new Loaded(pages, number, page));
      return page;
    }
  }

  private byte[] evict() {
    Loaded oldest = loaded.remove();
    oldest.pages[oldest.number] = null;
    return oldest.page;
  }
}
