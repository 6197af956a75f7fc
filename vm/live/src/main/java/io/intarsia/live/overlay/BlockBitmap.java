package io.intarsia.live.overlay;

import io.intarsia.bytes.SparseFile;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Which blocks a layer has. Pages with bits that are not in the file yet are in memory; all others
 * are read from the file each time, so that memory does not grow with the disk. Thread-safe.
 */
final class BlockBitmap implements Closeable {
  private static final int PAGE_BYTES = 4096;
  private static final int PAGE_BLOCKS = PAGE_BYTES * Byte.SIZE;

  private final SparseFile file;

  /** By number. A page that is in here never changes; it is replaced by another one. */
  private final Map<Long, BitSet> unwritten = new ConcurrentHashMap<>();

  /**
   * @param file begins with a header of one page; is closed with this
   */
  BlockBitmap(SparseFile file) {
    this.file = file;
  }

  /** Length of the file for a number of blocks. */
  static long fileBytes(long blocks) {
    return (1 + Math.ceilDiv(blocks, PAGE_BLOCKS)) * PAGE_BYTES;
  }

  /**
   * The first block in {@code [from, to)} that the layer has, or has not, or else {@code to}. Bits
   * that are set meanwhile may be seen or not.
   */
  long next(boolean present, long from, long to) throws IOException {
    long at = from;
    while (at < to) {
      long page = at / PAGE_BLOCKS;
      long end = Math.min(to, (page + 1) * PAGE_BLOCKS);
      long first = page * PAGE_BLOCKS;
      BitSet bits = unwritten.get(page);
      if (bits == null) {
        first = at / Byte.SIZE * Byte.SIZE;
        bits = read(first, end);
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

  private BitSet read(long first, long end) throws IOException {
    byte[] bytes = new byte[(int) Math.ceilDiv(end - first, Byte.SIZE)];
    file.read(PAGE_BYTES + first / Byte.SIZE, bytes, 0, bytes.length);
    return BitSet.valueOf(bytes);
  }

  /** Pages in memory are not holes: they were written as zeros when they got their first bit. */
  private long afterHole(long block) throws IOException {
    return (file.nextData(PAGE_BYTES + block / Byte.SIZE) - PAGE_BYTES) * Byte.SIZE;
  }

  /** Whether the file says of all these blocks that the layer has them. */
  boolean isInFile(long from, long to) throws IOException {
    long first = from / Byte.SIZE * Byte.SIZE;
    return read(first, to).nextClearBit((int) (from - first)) >= to - first;
  }

  /** Says that the layer has these blocks; their data must be written before. */
  void set(long from, long to) throws IOException {
    if (next(false, from, to) < to) {
      setMissing(from, to);
    }
  }

  private synchronized void setMissing(long from, long to) throws IOException {
    for (long at = from; at < to; ) {
      long page = at / PAGE_BLOCKS;
      long first = page * PAGE_BLOCKS;
      long end = Math.min(to, first + PAGE_BLOCKS);
      BitSet bits = unwritten.get(page);
      if (bits == null) {
        bits = read(first, first + PAGE_BLOCKS);
        if (bits.isEmpty()) {
          write(page, bits); // takes the space, so that a full disk fails here and not in a flush
        }
      }
      BitSet changed = (BitSet) bits.clone();
      changed.set((int) (at - first), (int) (end - first));
      unwritten.put(page, changed);
      at = end;
    }
  }

  /** Writes nothing where it is as it should be, since the host's disk may be full. */
  void writeHeader(byte[] header) throws IOException {
    byte[] present = new byte[PAGE_BYTES];
    file.read(0, present, 0, PAGE_BYTES);
    if (!Arrays.equals(present, header)) {
      file.write(0, header, 0, PAGE_BYTES);
    }
  }

  private void write(long page, BitSet bits) throws IOException {
    byte[] bytes = Arrays.copyOf(bits.toByteArray(), PAGE_BYTES);
    file.write((1 + page) * PAGE_BYTES, bytes, 0, PAGE_BYTES);
  }

  /** Number of pages in memory. */
  int unwrittenPages() {
    return unwritten.size();
  }

  /** The pages that the file does not have yet. */
  Map<Long, BitSet> takeUnwritten() {
    return new HashMap<>(unwritten);
  }

  /**
   * Writes pages; {@link #sync} makes them durable. The data of all their blocks must be durable
   * before.
   */
  void write(Map<Long, BitSet> pages) throws IOException {
    for (Map.Entry<Long, BitSet> page : pages.entrySet()) {
      write(page.getKey(), page.getValue());
    }
  }

  void sync() throws IOException {
    file.sync();
  }

  /** Forgets pages that are durable, but for those that got more bits meanwhile. */
  void forget(Map<Long, BitSet> pages) {
    pages.forEach(unwritten::remove);
  }

  @Override
  public void close() {
    file.close();
  }
}
