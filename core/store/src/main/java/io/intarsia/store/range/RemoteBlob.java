package io.intarsia.store.range;

import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.work.Activity;
import io.intarsia.bytes.work.Waits;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.index.IndexLayout;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * An immutable file of a mirror or a cluster, read through the download cache. Thread-safe.
 *
 * @param key its name in the store
 * @param object its name at the source
 * @param name its name in the cache
 */
record RemoteBlob(
    String key,
    String object,
    String name,
    long size,
    DownloadSource source,
    RangeCache cache,
    DownloadQueue queue)
    implements Blob {
  /** A file's header, including a whole unit of encryption. */
  private static final int HEAD_BYTES = 17 << 10;

  /** Frames of a boot trace share a request across a gap of this size. */
  private static final int TRACE_GAP_BYTES = 128 << 10;

  /** Writing and deleting a file would cost more than the download of so few bytes. */
  private static final int MAX_IN_MEMORY_BYTES = 256 << 10;

  @Override
  public boolean isRemote() {
    return true;
  }

  boolean isTemporary() {
    return !name.equals(object);
  }

  /** Whether its downloads stay in the queue instead of going to the cache. */
  boolean isInMemory() {
    return size <= MAX_IN_MEMORY_BYTES && isTemporary() && !key.startsWith(IndexLayout.PREFIX);
  }

  /** The parts of these ranges that are not in the cache. */
  RangeList uncached(RangeList ranges) {
    return isInMemory() ? ranges : cache.missing(name, ranges);
  }

  @Override
  public void willNeed(RangeList ranges) {
    announce(ranges, false);
  }

  @Override
  public void willNeedOnly(RangeList ranges) {
    announce(ranges, true);
  }

  private void announce(RangeList ranges, boolean isTrace) {
    RequestSizes sizes = source.sizes();
    int gapBytes = isTrace ? TRACE_GAP_BYTES : sizes.gapBytes();
    RangeList wanted = new RangeList();
    long budget = queue.aheadBytes();
    long end = 0;
    for (int i = 0; i < ranges.count() && budget > 0; i++) {
      long from = i > 0 && ranges.from(i) - end <= gapBytes ? end : ranges.from(i);
      end = Math.min(ranges.to(i), from + budget);
      wanted.add(from, Math.min(end, size));
      budget -= end - from;
    }
    if (uncached(wanted).count() > 0) {
      boolean isWhole = size <= sizes.wholeFileBytes();
      queue.request(this, isWhole ? RangeList.of(0, size) : wanted, isTrace, 0, size);
    }
  }

  @Override
  public void awaitDownloads() throws IOException {
    Waits.await("a download", () -> queue.awaitAll(name));
  }

  @Override
  public void read(long position, byte[] into, int offset, int length) throws IOException {
    Activity.advance();
    if (position < 0 || position > size - length) {
      throw new EOFException(key + " ends unexpectedly at byte " + size);
    }
    ObjectRange range = new ObjectRange(name, position, length);
    boolean isCached = !isInMemory() && cache.read(range, into, offset);
    if (!isCached) {
      long at = position;
      for (var download : request(range)) {
        byte[] bytes = await(download, range);
        if (bytes != null) {
          long from = Math.max(position, download.range.position());
          readRest(at, from, into, offset + (int) (at - position));
          at = Math.min(range.end(), download.range.end());
          int skip = (int) (from - download.range.position());
          System.arraycopy(bytes, skip, into, offset + (int) (from - position), (int) (at - from));
        }
      }
      readRest(at, range.end(), into, offset + (int) (at - position));
    }
    source.served(range, isCached);
  }

  private List<DownloadQueue.Download> request(ObjectRange range) throws IOException {
    return bypass(range)
        ? List.of()
        : queue.request(this, surroundings(range), false, range.position(), range.end());
  }

  /** Returns whether a range was fetched without waiting for stalled downloads. */
  private boolean bypass(ObjectRange range) throws IOException {
    byte[] bytes = isTemporary() ? null : source.readIfStalled(range);
    if (bytes != null) {
      cache.add(name, range.position(), bytes);
    }
    return bytes != null;
  }

  /** What a miss downloads. Neighbors in a pack are related; those in the index are not. */
  private RangeList surroundings(ObjectRange range) {
    RangeList exact = RangeList.of(range.position(), range.end());
    if (size <= source.sizes().wholeFileBytes()) {
      return RangeList.of(0, size);
    }
    if (range.length() > source.sizes().smallReadBytes()) {
      return exact;
    }
    if (range.end() <= HEAD_BYTES) {
      return RangeList.of(0, HEAD_BYTES);
    }
    // Readers of the index announce larger blocks, unless the cache has no room for that.
    boolean isExact = key.startsWith(IndexLayout.PREFIX) && queue.aheadBytes() > 0;
    return isExact ? exact : exact.widened(RangeCache.SLICE_BYTES);
  }

  /** Returns null if the download failed or is stalled, but the range may be readable. */
  private byte @Nullable [] await(DownloadQueue.Download download, ObjectRange range)
      throws IOException {
    try {
      return download.await(() -> bypass(range));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClosedByInterruptException();
    } catch (TimeoutException e) {
      throw new ClusterException("a download from the bucket timed out; try again later", e);
    } catch (ExecutionException | RejectedExecutionException e) {
      if (e.getCause() instanceof ClusterException outage && !bypass(range)) { // it was retried
        throw new ClusterException(String.valueOf(outage.getMessage()), outage);
      }
      return null;
    }
  }

  /** Reads what no download delivered. This retries, and is not affected by damage nearby. */
  private void readRest(long from, long to, byte[] into, int offset) throws IOException {
    int length = (int) (to - from);
    if (!cache.read(new ObjectRange(name, from, length), into, offset)) {
      System.arraycopy(source.read(object, from, length), 0, into, offset, length);
    }
  }

  @Override
  public void close() {}
}
