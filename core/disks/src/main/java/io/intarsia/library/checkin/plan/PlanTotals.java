package io.intarsia.library.checkin.plan;

import java.io.IOException;

/**
 * Tracks the combined usage of {@link PlanLimits} by an image's file systems. Rejects further usage
 * once planning is stopped.
 */
final class PlanTotals {
  private final long imageBytes;
  private int inodes;
  private long claimedBytes;
  private long decompressedBytes;
  private volatile boolean stopped;

  PlanTotals(long imageBytes) {
    this.imageBytes = imageBytes;
  }

  /** Rejects all further inodes. May be called from any thread. */
  void stop() {
    stopped = true;
  }

  /** Throws if planning was stopped. */
  void requireNotStopped() throws PlanStoppedException {
    if (stopped) {
      throw new PlanStoppedException();
    }
  }

  /** Bounds the work, including that for file systems that turn out to be too large. */
  void inode(String type) throws IOException {
    requireNotStopped();
    if (++inodes > 2 * PlanLimits.MAX_INODES) {
      throw new TooLargeException(type);
    }
  }

  /** Counts disk bytes that a file claims; false if the limit is exceeded. */
  boolean claim(long bytes) {
    if (bytes > PlanLimits.claimable(imageBytes) - claimedBytes) {
      return false;
    }
    claimedBytes += bytes;
    return true;
  }

  /** Counts bytes that are generated when a file is read; false if the limit is exceeded. */
  boolean decompress(long bytes) {
    if (bytes > PlanLimits.decompressible(imageBytes) - decompressedBytes) {
      return false;
    }
    decompressedBytes += bytes;
    return true;
  }
}
