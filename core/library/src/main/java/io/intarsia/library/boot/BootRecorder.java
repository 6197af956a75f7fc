package io.intarsia.library.boot;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Records what is read of a disk in the first two minutes after it was opened. Thread-safe. */
public final class BootRecorder {
  private static final long BOOT_NANOS = TimeUnit.MINUTES.toNanos(2);

  private final long beganNanos;
  private final long mostBlocks;
  private final Set<Long> blocks = new LinkedHashSet<>();

  /** Whether so much is read that the disk is being copied. */
  private boolean isCopy;

  private volatile boolean isOpen = true;

  /**
   * @param now when the disk was opened, on the clock of the reads
   * @param size of the disk in bytes
   */
  public BootRecorder(long now, long size) {
    this.beganNanos = now;
    this.mostBlocks = Math.min(BootTrace.MAX_BLOCKS, size / 2 / BootTrace.BLOCK_BYTES);
  }

  /** A part of the disk was read. */
  public void read(long offset, long length, long now) {
    if (length > 0 && now - beganNanos <= BOOT_NANOS) {
      add(offset / BootTrace.BLOCK_BYTES, (offset + length - 1) / BootTrace.BLOCK_BYTES);
    }
  }

  /** The disk was closed. */
  void close() {
    isOpen = false;
  }

  /** Whether the disk is still open. */
  public boolean isOpen() {
    return isOpen;
  }

  private synchronized void add(long first, long last) {
    for (long block = first; block <= last && !isCopy; block++) {
      blocks.add(block);
      if (blocks.size() > mostBlocks) {
        isCopy = true;
        blocks.clear();
      }
    }
  }

  /** What was read so far; empty if that was more than half of the disk, or than 1 GiB. */
  public synchronized BootTrace trace() {
    return BootTrace.of(blocks);
  }
}
