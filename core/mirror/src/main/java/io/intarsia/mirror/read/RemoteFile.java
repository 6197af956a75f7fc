package io.intarsia.mirror.read;

import io.intarsia.bytes.work.Activity;
import io.intarsia.store.StoreFile;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.error.UnreadableException;
import io.intarsia.store.range.ObjectRange;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * An immutable file of a mirror. It tracks the extents that are cached or being downloaded, and
 * requests only the gaps between them. Sequential reads of a pack start a read-ahead. Thread-safe.
 */
final class RemoteFile implements Blob {
  private static final int MAX_EXTENT_BYTES = 1 << 20;
  private static final int MAX_READ_AHEAD_BYTES = 16 << 20;
  private static final int MIN_SEQUENTIAL_READS = 3;

  /** Parity is read in scattered pieces, so it is downloaded in blocks. */
  private static final int BLOCK_BYTES = 256 << 10;

  /** A file up to this size takes one request, including its header. */
  private static final int SMALL_FILE_BYTES = 128 << 10;

  private final String file;
  private final long size;
  private final String object;
  private final boolean isPack;
  private final boolean isReadInBlocks;
  private final MirrorClient client;
  private final DataFiles cache;
  private final NavigableMap<Long, Extent> extents = new TreeMap<>();
  private long runEnd;
  private long runBytes;
  private int runReads;

  /** {@code isPlanned} means that its reader knows what it needs, and wants no read-ahead. */
  private record Extent(ObjectRange range, FutureTask<?> download, boolean isPlanned) {
    long end() {
      return range.position() + range.length();
    }
  }

  /** {@code object} is the file's name in the cache, which has the {@code cached} ranges. */
  RemoteFile(
      String file,
      long size,
      String object,
      MirrorClient client,
      DataFiles cache,
      List<ObjectRange> cached) {
    this.file = file;
    this.size = size;
    this.object = object;
    this.isPack = StoreFile.PACK.matches(file);
    this.isReadInBlocks = size <= SMALL_FILE_BYTES || !(isPack || StoreFile.SEGMENT.matches(file));
    this.client = client;
    this.cache = cache;
    cached.forEach(range -> add(range, true));
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public boolean isRemote() {
    return true;
  }

  @Override
  public boolean canPrefetch() {
    return true;
  }

  @Override
  public void prefetch(long position, long length) {
    if (size <= SMALL_FILE_BYTES) {
      request(0, size, true);
    } else {
      request(position, position + length, true);
    }
  }

  @Override
  public void read(long position, byte[] into, int offset, int length) throws IOException {
    Activity.advance();
    if (position < 0 || position > size - length) {
      throw new EOFException(file + " ends unexpectedly at byte " + size);
    }
    long at = position;
    for (Extent extent : extentsToRead(position, position + length)) {
      int count = (int) (Math.min(position + length, extent.end()) - at);
      copy(extent, at, into, offset + (int) (at - position), count);
      at += count;
    }
  }

  private void copy(Extent extent, long position, byte[] into, int offset, int length)
      throws IOException {
    finish(extent.download);
    byte[] bytes = cache.cached(extent.range);
    if (bytes != null) {
      System.arraycopy(bytes, (int) (position - extent.range.position()), into, offset, length);
      return;
    }
    synchronized (this) {
      extents.remove(extent.range.position(), extent);
    }
    try {
      // This read retries, and is not affected by damage elsewhere in the extent.
      System.arraycopy(client.read(file, position, length), 0, into, offset, length);
    } catch (UnreadableException e) {
      throw isPack || StoreFile.PARITY.matches(file) ? e : e.asDamage(-1);
    }
  }

  /** Runs a download unless it has started, and waits for it to succeed or fail. */
  static void finish(FutureTask<?> download) throws ClosedByInterruptException {
    download.run();
    try {
      download.get();
    } catch (ExecutionException e) {
      return; // the caller finds nothing cached, and reads with retries
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClosedByInterruptException();
    }
  }

  private synchronized List<Extent> extentsToRead(long from, long to) {
    if (isReadInBlocks) {
      request(from - from % BLOCK_BYTES, Math.ceilDiv(to, BLOCK_BYTES) * BLOCK_BYTES, true);
    }
    List<Extent> needed = request(from, to, !isPack);
    if (!needed.stream().allMatch(Extent::isPlanned)) {
      readAhead(from, to);
    }
    return needed;
  }

  /** The window grows with the run, so a run that ends has wasted less than it has read. */
  private void readAhead(long from, long to) {
    // Parallel readers arrive slightly out of order.
    if (Math.abs(from - runEnd) > Math.max(2 * (to - from), runBytes / 4)) {
      runEnd = from;
      runBytes = 0;
      runReads = 0;
    }
    if (to > runEnd) {
      runBytes += to - Math.max(from, runEnd);
      runEnd = to;
      if (++runReads >= MIN_SEQUENTIAL_READS) {
        long window = Math.clamp(runBytes / 2, 1, MAX_READ_AHEAD_BYTES);
        long step = Math.min(Long.highestOneBit(window), MAX_EXTENT_BYTES);
        request(to, Math.ceilDiv(to + window, step) * step, false);
      }
    }
  }

  /** Returns consecutive extents that cover a range, after scheduling the missing ones. */
  private synchronized List<Extent> request(long from, long to, boolean isPlanned) {
    List<Extent> covering = new ArrayList<>();
    long end = Math.min(to, size);
    for (long at = from; at < end; at = covering.getLast().end()) {
      Map.Entry<Long, Extent> before = extents.floorEntry(at);
      if (before != null && before.getValue().end() > at) {
        covering.add(before.getValue());
      } else {
        long gapEnd = Math.min(end, Objects.requireNonNullElse(extents.higherKey(at), end));
        int length = (int) Math.min(gapEnd - at, MAX_EXTENT_BYTES);
        covering.add(add(new ObjectRange(object, at, length), isPlanned));
        client.schedule(covering.getLast().download);
      }
    }
    return covering;
  }

  private Extent add(ObjectRange range, boolean isPlanned) {
    Extent extent =
        new Extent(
            range,
            new FutureTask<>(() -> {
              cache.download(file, range);
              return true;
            }),
            isPlanned);
    extents.put(range.position(), extent);
    return extent;
  }

  /** All who open the file share this object. */
  @Override
  public void close() {}
}
