package io.intarsia.live.overlay;

import io.intarsia.bytes.file.SparseFile;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Which blocks a layer has. Memory has the dirty pages and a fixed number of others, so it does not
 * grow with the disk. Thread-safe.
 */
final class BlockBitmap implements Closeable {
  private static final int PAGE_BYTES = 4096;
  private static final int PAGE_BLOCKS = PAGE_BYTES * Byte.SIZE;

  /** Enough for 32 GiB of the disk. */
  private static final int CACHED_PAGES = 256;

  private final SparseFile file;

  /** Pages as they are in the file, direct-mapped by number. Changed under {@link #fileLock}. */
  private final AtomicReferenceArray<@Nullable Page> cached =
      new AtomicReferenceArray<>(CACHED_PAGES);

  private final Object fileLock = new Object();

  private record Page(long number, BitSet bits) {}

  /** Dirty pages by number. They are replaced, never modified. */
  private final Map<Long, BitSet> dirty = new ConcurrentHashMap<>();

  /** Takes ownership of the file, which starts with a header of one page. */
  BlockBitmap(SparseFile file) {
    this.file = file;
  }

  /** Length of the file for a number of blocks. */
  static long fileBytes(long blocks) {
    return (1 + Math.ceilDiv(blocks, PAGE_BLOCKS)) * PAGE_BYTES;
  }

  /** The first present (or absent) block in the range, else {@code to}; may miss new bits. */
  long next(boolean present, long from, long to) throws IOException {
    long at = from;
    while (at < to) {
      long page = at / PAGE_BLOCKS;
      long end = Math.min(to, (page + 1) * PAGE_BLOCKS);
      long first = page * PAGE_BLOCKS;
      BitSet bits = dirty.get(page);
      if (bits == null) {
        bits = inFile(page);
      }
      int start = (int) (at - first);
      int found = present ? bits.nextSetBit(start) : bits.nextClearBit(start);
      if (found >= 0 && first + found < end) {
        return first + found;
      }
      at = present && end < to ? afterHole(end) : end;
    }
    return to;
  }

  /** The result must not be modified. */
  private BitSet inFile(long page) throws IOException {
    Page known = cached.get(slot(page));
    if (known != null && known.number == page) {
      return known.bits;
    }
    byte[] bytes = new byte[PAGE_BYTES];
    synchronized (fileLock) {
      file.read((1 + page) * PAGE_BYTES, bytes, 0, PAGE_BYTES);
      BitSet bits = BitSet.valueOf(bytes);
      cached.set(slot(page), new Page(page, bits));
      return bits;
    }
  }

  private static int slot(long page) {
    return (int) (page % CACHED_PAGES);
  }

  /** Dirty pages are never holes: they were allocated as zeros when their first bit was set. */
  private long afterHole(long block) throws IOException {
    return (file.nextData(PAGE_BYTES + block / Byte.SIZE) - PAGE_BYTES) * Byte.SIZE;
  }

  /** Whether the file marks all these blocks as present. */
  boolean isInFile(long from, long to) throws IOException {
    for (long page = from / PAGE_BLOCKS; page * PAGE_BLOCKS < to; page++) {
      long first = page * PAGE_BLOCKS;
      int clear = inFile(page).nextClearBit((int) Math.max(0, from - first));
      if (clear < Math.min(to - first, PAGE_BLOCKS)) {
        return false;
      }
    }
    return true;
  }

  /** Marks blocks as present; their data must already be written. */
  void set(long from, long to) throws IOException {
    if (next(false, from, to) < to) {
      setMissing(from, to);
    }
  }

  /** Allocates the pages of these blocks, so that a full disk fails no flush or recovery. */
  synchronized void reserve(long from, long to) throws IOException {
    for (long page = from / PAGE_BLOCKS; page * PAGE_BLOCKS < to; page++) {
      if (!dirty.containsKey(page) && inFile(page).isEmpty()) {
        write(page, new BitSet());
      }
    }
  }

  private synchronized void setMissing(long from, long to) throws IOException {
    reserve(from, to);
    for (long at = from; at < to; ) {
      long page = at / PAGE_BLOCKS;
      long first = page * PAGE_BLOCKS;
      long end = Math.min(to, first + PAGE_BLOCKS);
      BitSet bits = dirty.get(page);
      if (bits == null) {
        bits = inFile(page);
      }
      BitSet changed = (BitSet) bits.clone();
      changed.set((int) (at - first), (int) (end - first));
      dirty.put(page, changed);
      at = end;
    }
  }

  /** Skips the write if the header is unchanged, since the host's disk may be full. */
  void writeHeader(byte[] header) throws IOException {
    byte[] present = new byte[PAGE_BYTES];
    file.read(0, present, 0, PAGE_BYTES);
    if (!Arrays.equals(present, header)) {
      file.write(0, header, 0, PAGE_BYTES);
    }
  }

  private void write(long page, BitSet bits) throws IOException {
    byte[] bytes = Arrays.copyOf(bits.toByteArray(), PAGE_BYTES);
    synchronized (fileLock) {
      cached.set(slot(page), null);
      file.write((1 + page) * PAGE_BYTES, bytes, 0, PAGE_BYTES);
      cached.set(slot(page), new Page(page, bits));
    }
  }

  int unwrittenPages() {
    return dirty.size();
  }

  /** A snapshot of the dirty pages. */
  Map<Long, BitSet> takeUnwritten() {
    return new HashMap<>(dirty);
  }

  /** Writes pages without syncing them. The data of their blocks must already be durable. */
  void write(Map<Long, BitSet> pages) throws IOException {
    for (Map.Entry<Long, BitSet> page : pages.entrySet()) {
      write(page.getKey(), page.getValue());
    }
  }

  void sync() throws IOException {
    file.sync();
  }

  /** Drops durable pages from memory, unless they have changed since. */
  void forget(Map<Long, BitSet> pages) {
    pages.forEach(dirty::remove);
  }

  @Override
  public void close() {
    file.close();
  }
}
