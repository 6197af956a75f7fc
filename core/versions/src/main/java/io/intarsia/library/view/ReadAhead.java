package io.intarsia.library.view;

import io.intarsia.bytes.DebugLog;
import io.intarsia.bytes.WorkerPool;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.StampedLock;

/**
 * Detects sequential reads and prefetches the following data. It tolerates several concurrent
 * streams and slightly reordered requests. Thread-safe.
 */
final class ReadAhead implements AutoCloseable {
  static final int STEP_BYTES = 1 << 20;

  /**
   * A step counts once this much of it has been read. Booting VMs read small amounts everywhere.
   */
  private static final int MIN_READ_BYTES = STEP_BYTES / 2;

  /** The maximum number of steps to prefetch. Four concurrent readers still fit in the cache. */
  private static final int MAX_STEPS = 8;

  /** A step counts as recent until this many others have been read. */
  private static final int RECENT_STEPS = 64;

  private static final int SLOTS = 256;
  private static final int MAX_WAITING = 64;

  /** When decompression keeps all threads busy, further prefetch requests are dropped. */
  private static final ExecutorService THREADS = threads();

  private final long size;
  private final int minSequentialSteps;
  private final Loader loader;
  private final AtomicInteger clock = new AtomicInteger(RECENT_STEPS);

  /** The bytes read of each step, direct-mapped by step number. */
  private final AtomicLongArray bytesRead = new AtomicLongArray(SLOTS);

  /** For the same steps, when each was last read or requested. */
  private final AtomicLongArray read = new AtomicLongArray(SLOTS);

  private final AtomicLongArray requested = new AtomicLongArray(SLOTS);

  /** Each load holds it shared; closing takes it exclusively and never releases it. */
  private final StampedLock loading = new StampedLock();

  @FunctionalInterface
  interface Loader {
    void load(long from, long to) throws IOException;
  }

  /**
   * Prefetching starts after {@code minSequentialSteps} (below 64) consecutive, recently read
   * steps.
   */
  ReadAhead(long size, int minSequentialSteps, Loader loader) {
    this.size = size;
    this.minSequentialSteps = minSequentialSteps;
    this.loader = loader;
  }

  private static ExecutorService threads() {
    ThreadPoolExecutor threads = WorkerPool.shared("read-ahead", MAX_WAITING);
    threads.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    return threads;
  }

  /** To be called before a part of the disk is read. */
  void reads(long from, long to) {
    if (from >= to) {
      return;
    }
    long first = from / STEP_BYTES;
    long last = (to - 1) / STEP_BYTES;
    long newest = -1;
    for (long step = first; step <= last; step++) {
      long start = step * STEP_BYTES;
      if (isMostlyRead(step, Math.min(to, start + STEP_BYTES) - Math.max(from, start))) {
        mark(read, step, clock.incrementAndGet());
        newest = step;
      }
    }
    prefetch(first + 1, to / STEP_BYTES - 1, clock.getOpaque()); // those that are wholly needed
    int run = 1;
    while (run < minSequentialSteps && run <= newest && isRecent(read, newest - run)) {
      run++;
    }
    if (run == minSequentialSteps) {
      prefetch(last + 1, Math.min(last + MAX_STEPS, (size - 1) / STEP_BYTES), clock.getOpaque());
    }
  }

  /** Adds to what was read of a step; true once that is most of it. */
  private boolean isMostlyRead(long step, long more) {
    int slot = (int) (step % SLOTS);
    long mark = bytesRead.getOpaque(slot);
    long before = mark >>> Integer.SIZE == step ? (int) mark : 0;
    long now = before + more;
    // the next sequential reader starts from zero
    bytesRead.setOpaque(slot, step << Integer.SIZE | (now >= STEP_BYTES ? 0 : now));
    return before < MIN_READ_BYTES && now >= MIN_READ_BYTES;
  }

  private void prefetch(long first, long last, int now) {
    for (long step = first; step <= last; step++) {
      if (!isRecent(requested, step)) {
        mark(requested, step, now);
        long from = step * STEP_BYTES;
        THREADS.execute(() -> load(from, Math.min(size, from + STEP_BYTES)));
      }
    }
  }

  private void load(long from, long to) {
    long stamp = loading.tryReadLock();
    if (stamp == 0) {
      return;
    }
    try {
      loader.load(from, to);
    } catch (IOException e) {
      DebugLog.ignored("cannot read ahead", e); // a read of this range will report the error
    } finally {
      loading.unlockRead(stamp);
    }
  }

  private static void mark(AtomicLongArray marks, long step, int now) {
    marks.setOpaque((int) (step % SLOTS), step << Integer.SIZE | now);
  }

  private boolean isRecent(AtomicLongArray marks, long step) {
    long mark = marks.getOpaque((int) (step % SLOTS));
    return mark >>> Integer.SIZE == step && clock.getOpaque() - (int) mark < RECENT_STEPS;
  }

  /** Waits for running prefetches. */
  @Override
  public void close() {
    loading.writeLock();
  }
}
