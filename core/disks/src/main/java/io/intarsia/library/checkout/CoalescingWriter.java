package io.intarsia.library.checkout;

import io.intarsia.bytes.file.FullWrites;
import io.intarsia.bytes.file.WriteBehind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Coalesces pieces into runs, and writes these in a background thread. Pieces arrive almost in disk
 * order, and most are too short to justify a system call. The kernel also serializes the writes to
 * a file, so workers that made them would wait for each other. Thread-safe.
 */
final class CoalescingWriter implements AutoCloseable {
  static final int BLOCK = 4096;

  private static final int REGION_BYTES = 256 << 10;

  /** The limit for open regions; more would hardly make the runs longer. */
  private static final int MAX_OPEN = 6;

  private static final byte[] ZEROS = new byte[BLOCK];

  private final FileChannel file;
  private final WriteBehind behind = new WriteBehind();
  private final ArrayDeque<Region> idle = new ArrayDeque<>();

  /** Keyed by number, least recently used first. */
  private final LinkedHashMap<Long, Region> open = new LinkedHashMap<>(2 * MAX_OPEN, 0.75f, true);

  /** A buffer for an aligned region of the disk, and the pieces that it holds. */
  private static final class Region {
    private final ByteBuffer bytes = ByteBuffer.allocateDirect(REGION_BYTES);

    /** Each has its start in the upper half, and its end in the lower half. */
    private long[] pieces = new long[64];

    private int count;
    private int filledBytes;
    private long start;

    void put(long disk, byte[] from, int offset, int length, int zeros) {
      int at = (int) (disk - start);
      bytes.put(at, from, offset, length);
      bytes.put(at + length, ZEROS, 0, zeros);
      if (count == pieces.length) {
        pieces = Arrays.copyOf(pieces, 2 * count);
      }
      pieces[count++] = (long) at << Integer.SIZE | (at + length + zeros);
      filledBytes += length + zeros;
    }

    boolean isFull() {
      return filledBytes >= REGION_BYTES;
    }

    /** Writes each run, and empties the region. */
    void writeTo(FileChannel file) throws IOException {
      Arrays.sort(pieces, 0, count);
      for (int next = 0; next < count; ) {
        int from = (int) (pieces[next] >> Integer.SIZE);
        int to = from;
        while (next < count && pieces[next] >> Integer.SIZE <= to) {
          to = Math.max(to, (int) pieces[next++]);
        }
        FullWrites.write(file, bytes.limit(to).position(from), start + from);
      }
      bytes.clear();
      count = 0;
      filledBytes = 0;
    }
  }

  /** The channel stays open. */
  CoalescingWriter(FileChannel file) {
    this.file = file;
  }

  /** Writes data and trailing zeros, which must not cross a {@link #BLOCK} boundary. */
  void write(long disk, byte[] bytes, int offset, int length, int zeros) throws IOException {
    long end = disk + length;
    long pos = disk;
    while (pos < end) {
      long start = pos - pos % REGION_BYTES;
      int part = (int) (Math.min(end, start + REGION_BYTES) - pos);
      int padding = pos + part == end ? zeros : 0;
      put(start, pos, bytes, offset + (int) (pos - disk), part, padding);
      pos += part;
    }
  }

  private void put(long start, long disk, byte[] bytes, int offset, int length, int zeros)
      throws IOException {
    @Nullable Region dropped;
    synchronized (this) {
      dropped = evictIfFull(start);
      Region region = open.computeIfAbsent(start, this::begin);
      region.put(disk, bytes, offset, length, zeros);
      if (dropped == null && region.isFull()) {
        dropped = open.remove(start);
      }
    }
    if (dropped != null) {
      writeOut(dropped);
    }
  }

  /** Evicts the least recently used region if there is no space for another. */
  private @Nullable Region evictIfFull(long start) {
    if (open.size() < MAX_OPEN || open.containsKey(start)) {
      return null;
    }
    return open.pollFirstEntry().getValue();
  }

  private Region begin(long start) {
    Region region = idle.isEmpty() ? new Region() : idle.pop();
    region.start = start;
    return region;
  }

  private void writeOut(Region region) throws IOException {
    behind.submit(() -> {
      region.writeTo(file);
      synchronized (this) {
        idle.push(region);
      }
    });
  }

  /** Writes the remaining pieces, and waits for all writes. No other thread may be writing. */
  void finish() throws IOException {
    for (Region region : open.values()) {
      writeOut(region);
    }
    open.clear();
    behind.finish();
  }

  /** Discards unfinished output. */
  @Override
  public void close() {
    behind.close();
  }
}
