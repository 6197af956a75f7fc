package io.intarsia.library.view;

import io.intarsia.bytes.DiskCopy;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.WorkerPool;
import io.intarsia.store.read.ReadPlanner;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;

/**
 * Detects sequential reads and prefetches the following data. It tolerates several concurrent
 * streams and slightly reordered requests. The reads of a {@link DiskCopy} always count as
 * sequential. Thread-safe.
 */
final class DiskReadAhead implements AutoCloseable {
  static final int STEP_BYTES = 1 << 20;

  /**
   * A step counts once this much of it has been read. Booting VMs read small amounts everywhere.
   */
  private static final int MIN_READ_BYTES = STEP_BYTES / 2;

  /** The maximum number of steps to prefetch. Four concurrent readers still fit in the cache. */
  private static final int MAX_STEPS = 8;

  /** A step counts as recent until this many others have been read. */
  private static final int RECENT_STEPS = 64;

  /** A shorter read within a copied range may be a guest's, and does not wait for the planner. */
  private static final int MIN_WAITING_BYTES = 64 << 10;

  private static final int SLOTS = 256;
  private static final int MAX_WAITING = 64;

  /** When decompression keeps all threads busy, further prefetch requests are dropped. */
  private static final ExecutorService THREADS = threads();

  private final long size;
  private final int minSequentialSteps;
  private final Loader loader;
  private final @Nullable PreloadWindows windows;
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
  DiskReadAhead(long size, int minSequentialSteps, Loader loader) {
    this(size, minSequentialSteps, loader, null);
  }

  /** The {@code planner} gets much larger ranges than the {@code loader}, and gets them first. */
  DiskReadAhead(long size, int minSequentialSteps, Loader loader, @Nullable Loader planner) {
    this.windows =
        planner == null
            ? null
            : new PreloadWindows(
                size, ReadPlanner::batchBytes, (from, to, copy) -> load(planner, from, to, copy));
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
    DiskCopy copy = DiskCopy.current();
    if (copy != null && windows != null) {
      windows.copies(from, to - from, copy);
      if (to - from >= MIN_WAITING_BYTES) {
        windows.await(from);
      }
    }
    prefetch(first + 1, to / STEP_BYTES - 1, copy); // those that are wholly needed
    int run = 1;
    while (run < minSequentialSteps && run <= newest && isRecent(read, newest - run)) {
      run++;
    }
    if (run == minSequentialSteps && copy == null && windows != null) {
      windows.streams(from, Math.max(STEP_BYTES, to - from));
    }
    if (run == minSequentialSteps || copy != null) {
      prefetch(last + 1, Math.min(last + MAX_STEPS, (size - 1) / STEP_BYTES), copy);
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

  private void prefetch(long first, long last, @Nullable DiskCopy copy) {
    for (long step = first; step <= last; step++) {
      if (!isRecent(requested, step)) {
        long from = step * STEP_BYTES;
        if (copy != null && windows != null && windows.isPending(from)) {
          return;
        }
        mark(requested, step, clock.getOpaque());
        THREADS.execute(() -> loadStep(from, copy));
      }
    }
  }

  /** A copy that has overtaken the prefetch has already dropped the frames of that step. */
  private void loadStep(long from, @Nullable DiskCopy copy) {
    long step = from / STEP_BYTES;
    boolean isReached = bytesRead.getOpaque((int) (step % SLOTS)) >>> Integer.SIZE == step;
    if (copy == null || !isReached) {
      load(loader, from, Math.min(size, from + STEP_BYTES), copy);
    }
  }

  private void load(Loader with, long from, long to, @Nullable DiskCopy copy) {
    long stamp = loading.tryReadLock();
    if (stamp == 0) {
      return;
    }
    try {
      DiskCopy.run(copy, () -> with.load(from, to));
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
