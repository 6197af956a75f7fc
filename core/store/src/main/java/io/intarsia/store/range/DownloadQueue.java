package io.intarsia.store.range;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.work.Waits;
import io.intarsia.store.index.IndexLayout;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A process's downloads into one cache. No byte is requested twice at the same time, and a download
 * that a reader waits for never queues behind others. Thread-safe.
 */
final class DownloadQueue {
  /** A smaller cache would evict what was fetched ahead before it is read. */
  private static final long MIN_CACHE_BYTES = 64 << 20;

  private static final int MAX_AHEAD_BYTES = 256 << 20;

  /** Bounds the heap of queued downloads that are running, and that of uncached ones. */
  private static final int HEAP_BYTES = 24 << 20;

  /** More than a scan downloads ahead in small files. */
  private static final int IN_MEMORY_BYTES = 12 << 20;

  /** The heap that a finished download takes apart from its data. */
  private static final int OVERHEAD_BYTES = 1 << 10;

  private static final long BYPASS_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final RangeCache cache;
  private final LongSupplier timeoutNanos;
  private final ThreadPoolExecutor background;
  private final ExecutorService urgent;
  private final Semaphore heap = new Semaphore(HEAP_BYTES, true);

  /** By object and position. They do not overlap. */
  private final NavigableMap<ObjectRange, Download> downloads =
      new TreeMap<>(
          Comparator.comparing(ObjectRange::object).thenComparingLong(ObjectRange::position));

  /** The latest downloads that the cache refused stay listed, for the other frames in them. */
  private final Deque<Download> uncached = new ArrayDeque<>();

  /** The latest small files of verifications stay listed too. */
  private final Deque<Download> inMemory = new ArrayDeque<>();

  /** What verifications have cached. Packs are dropped early, so that they evict little. */
  private final Deque<ObjectRange> temporaryPacks = new ArrayDeque<>();

  private final List<ObjectRange> temporarySegments = new ArrayList<>();
  private long inMemoryBytes;
  private long temporaryBytes;
  private long count;

  DownloadQueue(RangeCache cache, int threads, LongSupplier timeoutNanos) {
    this.timeoutNanos = timeoutNanos;
    this.cache = cache;
    ThreadFactory factory = Thread.ofPlatform().daemon().name("download-", 0).factory();
    this.urgent = Executors.newCachedThreadPool(factory);
    this.background =
        new ThreadPoolExecutor(
            threads, threads, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), factory);
    background.allowCoreThreadTimeOut(true);
  }

  /** One request. It has its own thread, so an interrupted reader does not fail the others. */
  final class Download implements Runnable {
    final ObjectRange range;
    private final long number = ++count;
    private final FutureTask<byte[]> task;
    private boolean isFinished;

    private Download(RemoteBlob blob, ObjectRange range) {
      this.range = range;
      this.task = new FutureTask<>(() -> transfer(blob));
    }

    @Override
    public void run() {
      heap.acquireUninterruptibly(range.length());
      task.run();
      heap.release(range.length());
    }

    private byte[] transfer(RemoteBlob blob) throws IOException {
      boolean isRefused = false;
      boolean isKept = false;
      try {
        byte[] bytes = blob.source().tryRead(blob.object(), range.position(), range.length());
        isKept = blob.isInMemory();
        isRefused =
            !isKept && isWanted(this) && !cache.add(range.object(), range.position(), bytes);
        return bytes;
      } finally {
        if (isKept) {
          keep(this);
        } else {
          finished(this, isRefused, blob.isTemporary());
        }
      }
    }

    /**
     * Starts the download unless it has started, and waits for it. While it is slow, {@code bypass}
     * is tried at intervals. Returns null once that has succeeded.
     */
    byte @Nullable [] await(IoSupplier<Boolean> bypass)
        throws IOException, InterruptedException, ExecutionException, TimeoutException {
      if (!task.isDone()) {
        background.remove(this);
        urgent.execute(task);
      }
      long end = System.nanoTime() + timeoutNanos.getAsLong();
      while (end - System.nanoTime() > BYPASS_INTERVAL_NANOS) {
        try {
          return task.get(BYPASS_INTERVAL_NANOS, TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
          if (bypass.get()) {
            return null;
          }
        }
      }
      return task.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
    }
  }

  /** How many bytes one hint may fetch. */
  synchronized long aheadBytes() {
    return cache.limit() < MIN_CACHE_BYTES || !uncached.isEmpty()
        ? 0
        : Math.min(cache.limit() / 2, MAX_AHEAD_BYTES);
  }

  /**
   * Widens what is missing of {@code wanted} to the source's unit, and queues the missing runs that
   * overlap {@code [from, to)}. Returns all downloads that overlap that range, in order.
   *
   * @param isTrace whether a booting VM is about to read the runs, which then get short requests
   */
  synchronized List<Download> request(
      RemoteBlob blob, RangeList wanted, boolean isTrace, long from, long to) {
    RequestSizes sizes = blob.source().sizes();
    int unitBytes = isTrace ? sizes.traceUnitBytes() : sizes.unitBytes();
    int maxBytes = isTrace ? RangeCache.SLICE_BYTES : sizes.maxBytes();
    RangeList listed = new RangeList();
    for (Download download : overlapping(blob.name(), 0, Long.MAX_VALUE)) {
      listed.add(download.range.position(), download.range.end());
    }
    RangeList missing = blob.uncached(wanted.without(listed));
    RangeList widened = missing.widened(unitBytes).slice(0, blob.size()).without(listed);
    RangeList runs = unitBytes == 1 ? widened : blob.uncached(widened);
    for (int i = 0; i < runs.count() && !background.isShutdown(); i++) {
      long end = runs.to(i) > from && runs.from(i) < to ? runs.to(i) : 0;
      for (long at = runs.from(i); at < end; ) {
        long length =
            end - at <= maxBytes - at % sizes.unitBytes()
                ? end - at
                : maxBytes - at % RangeCache.SLICE_BYTES;
        Download download = new Download(blob, new ObjectRange(blob.name(), at, (int) length));
        downloads.put(download.range, download);
        background.execute(download);
        at += length;
      }
    }
    return overlapping(blob.name(), from, to);
  }

  /** Waits until the current downloads of an object have ended, or the time is up. */
  synchronized void awaitAll(String name) throws InterruptedException {
    long last = count;
    long start = System.nanoTime();
    while (overlapping(name, 0, Long.MAX_VALUE).stream()
        .anyMatch(download -> download.number <= last && !download.isFinished)) {
      long leftNanos = timeoutNanos.getAsLong() - (System.nanoTime() - start);
      if (leftNanos <= 0) {
        return;
      }
      TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
    }
  }

  private List<Download> overlapping(String name, long from, long to) {
    return downloads
        .subMap(new ObjectRange(name, 0, 0), new ObjectRange(name, to, 0))
        .values()
        .stream()
        .filter(download -> download.range.end() > from)
        .toList();
  }

  private synchronized boolean isWanted(Download download) {
    return download.equals(downloads.get(download.range));
  }

  private synchronized void keep(Download download) {
    download.isFinished = true;
    notifyAll();
    inMemory.add(download);
    inMemoryBytes += download.range.length() + OVERHEAD_BYTES;
    while (inMemoryBytes > IN_MEMORY_BYTES) {
      Download oldest = inMemory.remove();
      downloads.remove(oldest.range, oldest);
      inMemoryBytes -= oldest.range.length() + OVERHEAD_BYTES;
    }
  }

  private synchronized void finished(Download download, boolean isRefused, boolean isTemporary) {
    download.isFinished = true;
    notifyAll();
    // Once the cache works again, no finished download stays listed.
    uncached.add(download);
    long excess = uncached.stream().mapToLong(each -> each.range.length()).sum();
    while (excess > (isRefused ? HEAP_BYTES : 0)) {
      Download oldest = uncached.remove();
      downloads.remove(oldest.range, oldest);
      excess -= oldest.range.length();
    }
    if (isTemporary && download.range.object().startsWith(IndexLayout.PREFIX)) {
      temporarySegments.add(download.range);
    } else if (isTemporary) {
      temporaryPacks.add(download.range);
      temporaryBytes += download.range.length();
      while (temporaryBytes > 2L * MAX_AHEAD_BYTES) {
        temporaryBytes -= temporaryPacks.element().length();
        cache.remove(temporaryPacks.remove());
      }
    }
  }

  /** Keeps the current downloads of an object from the cache and from further readers. */
  synchronized void forget(String name) {
    downloads.keySet().removeIf(range -> range.object().equals(name));
  }

  /** Waits for running downloads, so that nothing writes to the cache afterwards. */
  void close() {
    synchronized (this) {
      background.shutdownNow();
      urgent.shutdownNow();
      downloads.clear();
      notifyAll();
    }
    Waits.untilInterrupted(() -> background.awaitTermination(1, TimeUnit.SECONDS));
    Waits.untilInterrupted(() -> urgent.awaitTermination(1, TimeUnit.SECONDS));
    synchronized (this) {
      temporaryPacks.forEach(cache::remove);
      temporarySegments.forEach(cache::remove);
    }
  }
}
