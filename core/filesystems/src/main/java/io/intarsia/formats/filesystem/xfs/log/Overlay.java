package io.intarsia.formats.filesystem.xfs.log;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OverlaySource;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** A file system with replayed pages in memory. Immutable once recovery has finished. */
final class Overlay extends OverlaySource {
  private static final int PAGE_BITS = 12;
  private static final int PAGE_BYTES = 1 << PAGE_BITS;
  private static final int MAX_PAGES = 128 << 20 >> PAGE_BITS;
  private static final long MAX_PACKED = 64 << 20;

  /** More than any real log needs; bounds the work for a malicious one. */
  private static final long MAX_WORK = 4L << 30;

  private final ByteSource base;

  /** By number; those that are shorter than a page are compressed. */
  private final TreeMap<Long, byte[]> pages = new TreeMap<>();

  private long work;

  Overlay(ByteSource base) {
    super(base, PAGE_BYTES);
    this.base = base;
  }

  /** Changes bytes; throws if they are out of range or too many have been changed. */
  void write(long offset, byte[] bytes, int from, int length) throws IOException {
    require(offset, length);
    spend(length);
    int done = 0;
    while (done < length) {
      long at = offset + done;
      int inPage = (int) (at & (PAGE_BYTES - 1));
      int count = Math.min(length - done, PAGE_BYTES - inPage);
      System.arraycopy(bytes, from + done, changed(at >> PAGE_BITS), inPage, count);
      done += count;
    }
  }

  /** Throws unless the range lies inside. */
  void require(long offset, long length) throws MalformedException {
    if (!Ranges.fits(offset, length, size())) {
      throw new MalformedException(
          description(), "a journal entry points past the end, to offset " + offset);
    }
  }

  /** Charges bytes against the work limit. */
  void spend(int bytes) throws UnsupportedException {
    work += bytes;
    if (work > MAX_WORK) {
      throw new UnsupportedException(description(), "more than 4 GiB of changes in the log");
    }
  }

  private byte[] changed(long number) throws IOException {
    byte[] page = pages.get(number);
    if (page == null) {
      if (pages.size() == MAX_PAGES) {
        throw new UnsupportedException(description(), "more than 128 MiB of changes in the log");
      }
      long start = number << PAGE_BITS;
      page = new byte[PAGE_BYTES];
      base.read(start, page, 0, (int) Math.min(PAGE_BYTES, size() - start));
      pages.put(number, page);
    }
    return page;
  }

  /** Freezes and compresses the pages, which are mostly zeros; throws if still too large. */
  void pack() throws UnsupportedException {
    long total = 0;
    byte[] packed = new byte[PAGE_BYTES];
    try (Deflater deflater = new Deflater(Deflater.BEST_SPEED, true)) {
      for (Map.Entry<Long, byte[]> page : pages.entrySet()) {
        deflater.reset();
        deflater.setInput(page.getValue());
        deflater.finish();
        int length = deflater.deflate(packed);
        if (deflater.finished() && length < PAGE_BYTES) {
          page.setValue(Arrays.copyOf(packed, length));
        }
        total += page.getValue().length;
      }
    }
    if (total > MAX_PACKED) {
      throw new UnsupportedException(
          description(), "more than 64 MiB of compressed changes in the log");
    }
  }

  private static byte[] plain(byte[] page) {
    if (page.length == PAGE_BYTES) {
      return page;
    }
    byte[] plain = new byte[PAGE_BYTES];
    try (Inflater inflater = new Inflater(true)) {
      inflater.setInput(page);
      inflater.inflate(plain);
    } catch (DataFormatException e) {
      throw new AssertionError("we packed it ourselves", e);
    }
    return plain;
  }

  @Override
  public long nextReplaced(long number) {
    Long next = pages.ceilingKey(number);
    return next == null ? Long.MAX_VALUE : next;
  }

  @Override
  protected void readReplaced(long number, int inPage, byte[] target, int at, int count) {
    System.arraycopy(plain(Objects.requireNonNull(pages.get(number))), inPage, target, at, count);
  }
}
