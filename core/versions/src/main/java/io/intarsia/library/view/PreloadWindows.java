package io.intarsia.library.view;

import io.intarsia.bytes.DiskCopy;
import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.library.workspace.Threads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Divides the disk ahead of sequential readers into windows, which the read planner fetches one at
 * a time. Windows grow with what has been read, which limits the waste if a reader stops. They lie
 * on a grid of cells, so parallel readers share them. Thread-safe.
 */
final class PreloadWindows {
  static final int CELL_BYTES = 16 << 20;

  private static final int MIN_CELLS = 2;
  private static final int REMEMBERED_CELLS = 128;

  /** A client that only inspects a disk reads less. */
  private static final int MIN_COPIED_BYTES = 2 << 20;

  /** Enough for a hard disk. On a slow mirror, the reader must not stall for a whole window. */
  private static final long MAX_WAIT_SECONDS = 5;

  private final long size;
  private final LongSupplier maxWindowBytes;
  private final Planner planner;

  /** Each completes when readers should no longer wait for the cell's window. */
  private final RecentlyUsed<Long, CompletableFuture<Boolean>> cells =
      new RecentlyUsed<>(REMEMBERED_CELLS);

  private CompletableFuture<Boolean> lastFetch = CompletableFuture.completedFuture(true);
  private int maxCells;
  private long copiedBytes;
  private long runBytes;
  private long runCell;

  @FunctionalInterface
  interface Planner {
    void fetch(long from, long to, @Nullable DiskCopy copy);
  }

  PreloadWindows(long size, LongSupplier maxWindowBytes, Planner planner) {
    this.size = size;
    this.maxWindowBytes = maxWindowBytes;
    this.planner = planner;
  }

  /** Records a read of a copy, which will probably continue to the end of the disk. */
  synchronized void copies(long offset, long length, DiskCopy copy) {
    copiedBytes += length;
    if (copiedBytes > MIN_COPIED_BYTES) {
      plan(offset / CELL_BYTES, Math.max(MIN_CELLS, 4 * copiedBytes / CELL_BYTES), copy);
    }
  }

  /** Records another sequential read, such as a guest's read of a file that may end at any time. */
  synchronized void streams(long offset, long length) {
    long cell = offset / CELL_BYTES;
    boolean continues = Math.abs(cell - runCell) <= 1 || cells.known(cell) != null;
    runBytes = length + (continues ? runBytes : 0);
    runCell = cell;
    if (runBytes / 2 / CELL_BYTES >= MIN_CELLS) {
      plan(cell, runBytes / 2 / CELL_BYTES, null);
    }
  }

  private void plan(long current, long wantedCells, @Nullable DiskCopy copy) {
    if (maxCells == 0) { // most disks never need it
      maxCells = Math.clamp(maxWindowBytes.getAsLong() / CELL_BYTES, 1, REMEMBERED_CELLS / 8);
    }
    long count = Math.min(wantedCells, maxCells);
    long first = current;
    while (cells.known(first) != null) {
      if (++first > current + count * 3 / 4) {
        return;
      }
    }
    CompletableFuture<Boolean> ready = new CompletableFuture<>();
    long end = first;
    while (end < first + count && end * CELL_BYTES < size && cells.known(end) == null) {
      cells.put(end++, ready);
    }
    if (end > first) {
      ready.completeOnTimeout(false, MAX_WAIT_SECONDS, TimeUnit.SECONDS);
      long from = first * CELL_BYTES;
      long to = Math.min(size, end * CELL_BYTES);
      lastFetch =
          lastFetch.handleAsync(
              (_, _) -> {
                planner.fetch(from, to, copy);
                return ready.complete(true);
              },
              task -> Threads.ahead("preload", task));
    }
  }

  /** Whether a read at this offset would add seeks to those of the planner. */
  boolean isPending(long offset) {
    CompletableFuture<Boolean> ready = cells.known(offset / CELL_BYTES);
    return ready != null && !ready.isDone();
  }

  /** Waits while {@link #isPending}. */
  void await(long offset) {
    CompletableFuture<Boolean> ready = cells.known(offset / CELL_BYTES);
    if (ready != null) {
      ready.join();
    }
  }
}
