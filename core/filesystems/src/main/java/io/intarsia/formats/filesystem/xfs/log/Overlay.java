package io.intarsia.formats.filesystem.xfs.log;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OverlaySource;
import io.intarsia.bytes.Ranges;
import io.intarsia.bytes.work.Budget;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.zip.Deflater;

/** A file system during replay. Not thread-safe. */
final class Overlay implements AutoCloseable {
  private static final int PAGE_BYTES = PackedPages.PAGE_BYTES;
  private static final int RECENT_PAGES = Budget.scaled(32 << 20) / PAGE_BYTES;

  private final ByteSource base;
  private final ReplayLimits limits;
  private final PackedPages packed = new PackedPages();
  private final Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);

  /** Changed pages by number, least recently used first. They supersede the packed ones. */
  private final SequencedMap<Long, byte[]> recent = new LinkedHashMap<>(16, 0.75f, true);

  private final SortedSet<Long> expected = new TreeSet<>();

  /** Pages of the base that were read ahead and have not been changed yet. */
  private final Map<Long, byte[]> originals = new HashMap<>();

  Overlay(ByteSource base, ReplayLimits limits) {
    this.base = base;
    this.limits = limits;
  }

  long size() {
    return base.size();
  }

  String description() {
    return base.description();
  }

  /** Announces a read of at most one buffer. An invalid range is ignored. */
  void expect(long offset, int length) {
    if (length <= LogLayout.MAX_BUFFER && Ranges.fits(offset, length, size())) {
      for (long number = offset / PAGE_BYTES;
          number * PAGE_BYTES < offset + length && expected.size() < RECENT_PAGES / 2;
          number++) {
        expected.add(number);
      }
    }
  }

  /**
   * Reads the expected pages in disk order. In the order of the log, each page of a stored disk
   * would cost the decompression of a frame.
   */
  void readAhead() throws IOException {
    for (long number : expected) {
      originals.put(number, original(number));
    }
  }

  /** Withdraws the announcements for a buffer that was freed, and may now hold file data. */
  void forget(long offset, long length) {
    if (Ranges.fits(offset, length, size())) {
      expected.subSet(offset / PAGE_BYTES, Math.ceilDiv(offset + length, PAGE_BYTES)).clear();
    }
  }

  byte[] read(long offset, int length) throws IOException {
    require(offset, length);
    byte[] bytes = new byte[length];
    for (int done = 0; done < length; ) {
      long number = (offset + done) / PAGE_BYTES;
      int inPage = (int) ((offset + done) % PAGE_BYTES);
      int count = Math.min(length - done, PAGE_BYTES - inPage);
      if (recent.containsKey(number) || packed.contains(number)) {
        System.arraycopy(changed(number), inPage, bytes, done, count);
      } else if (originals.containsKey(number)) {
        System.arraycopy(originals.get(number), inPage, bytes, done, count);
      } else {
        base.read(offset + done, bytes, done, count);
      }
      done += count;
    }
    return bytes;
  }

  /** Changes bytes; throws if they are out of range or too many have been changed. */
  void write(long offset, byte[] bytes, int from, int length) throws IOException {
    require(offset, length);
    spend(length);
    for (int done = 0; done < length; ) {
      int inPage = (int) ((offset + done) % PAGE_BYTES);
      int count = Math.min(length - done, PAGE_BYTES - inPage);
      System.arraycopy(bytes, from + done, changed((offset + done) / PAGE_BYTES), inPage, count);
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
    limits.write(bytes);
  }

  private byte[] changed(long number) throws IOException {
    byte[] page = recent.get(number);
    if (page == null) {
      packAllBut(RECENT_PAGES);
      limits.load(PAGE_BYTES);
      page = packed.contains(number) ? packed.get(number) : original(number);
      recent.put(number, page);
    }
    return page;
  }

  private byte[] original(long number) throws IOException {
    byte[] known = originals.remove(number);
    if (known != null) {
      return known;
    }
    long start = number * PAGE_BYTES;
    byte[] page = new byte[PAGE_BYTES];
    base.read(start, page, 0, (int) Math.min(PAGE_BYTES, size() - start));
    return page;
  }

  private void packAllBut(int pages) throws UnsupportedException {
    while (recent.size() > pages) {
      Map.Entry<Long, byte[]> oldest = recent.pollFirstEntry();
      limits.store(packed.put(oldest.getKey(), oldest.getValue(), deflater));
      ReplayLimits.requireMemory(description(), packed.count());
    }
  }

  /** Ends the replay. The result is thread-safe, and outlives this object. */
  OverlaySource finish() throws UnsupportedException {
    packAllBut(0);
    return packed.over(base);
  }

  @Override
  public void close() {
    deflater.close();
  }
}
