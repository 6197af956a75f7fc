package io.intarsia.library.boot;

import io.intarsia.bytes.DiskCopy;
import io.intarsia.library.view.Prefetch;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Records the reads from a disk during the first two minutes after it was opened, and the times of
 * its last request, flush and copy. Thread-safe.
 */
public final class BootRecorder implements Prefetch.Vm {
  private static final long BOOT_NANOS = TimeUnit.MINUTES.toNanos(2);
  private static final long ACTIVE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long FLUSHING_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long COPYING_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final long startNanos;
  private final long maxBlocks;
  private final Set<Long> blocks = new LinkedHashSet<>();

  /** Whether so much was read that this is a copy of the disk, not a boot. */
  private boolean isCopy;

  private volatile boolean isOpen = true;
  private volatile boolean wasRead;
  private volatile long requestNanos;
  private volatile long flushedNanos;
  private volatile long copiedNanos;

  /** Takes the opening time, on the clock of the reads, and the disk size in bytes. */
  public BootRecorder(long now, long size) {
    this.startNanos = now;
    this.requestNanos = now - ACTIVE_NANOS;
    this.flushedNanos = now - FLUSHING_NANOS;
    this.copiedNanos = now - COPYING_NANOS;
    this.maxBlocks = Math.min(BootTrace.MAX_BLOCKS, size / 2 / BootTrace.BLOCK_BYTES);
  }

  public void read(long offset, long length, long now) {
    requestNanos = now;
    noteCopy();
    wasRead = true;
    if (length > 0 && now - startNanos <= BOOT_NANOS) {
      add(offset / BootTrace.BLOCK_BYTES, (offset + length - 1) / BootTrace.BLOCK_BYTES);
    }
  }

  void close() {
    isOpen = false;
  }

  @Override
  public boolean isRunning() {
    return isOpen;
  }

  void writes() {
    requestNanos = System.nanoTime();
  }

  @Override
  public boolean isActive() {
    return System.nanoTime() - requestNanos < ACTIVE_NANOS;
  }

  void flushes() {
    flushedNanos = System.nanoTime();
  }

  @Override
  public boolean isFlushing() {
    return System.nanoTime() - flushedNanos < FLUSHING_NANOS;
  }

  /** Records the time if this thread is reading for a copy. */
  void noteCopy() {
    if (DiskCopy.current() != null) {
      copiedNanos = System.nanoTime();
    }
  }

  @Override
  public boolean mayBeCopied() {
    return !wasRead || System.nanoTime() - copiedNanos < COPYING_NANOS;
  }

  private synchronized void add(long first, long last) {
    for (long block = first; block <= last && !isCopy; block++) {
      blocks.add(block);
      if (blocks.size() > maxBlocks) {
        isCopy = true;
        blocks.clear();
      }
    }
  }

  /** The trace so far; empty if more than half of the disk or more than 1 GiB was read. */
  public synchronized BootTrace trace() {
    return BootTrace.of(blocks);
  }
}
