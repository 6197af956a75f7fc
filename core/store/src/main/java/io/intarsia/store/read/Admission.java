package io.intarsia.store.read;

import io.intarsia.store.FrameId;
import io.intarsia.store.cache.FrameFiles;
import java.util.LinkedHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Decides which frames are worth writing to the read cache. A VM will probably return to its
 * frames. Other readers mostly pass over a disk once, so their frames are admitted only when they
 * are decompressed repeatedly. Thread-safe.
 */
final class Admission {
  /** Bounds the memory for remembering misses. */
  private static final int MAX_MISSES = 16_384;

  private final AtomicInteger vms = new AtomicInteger();
  private final AtomicInteger prefetchingVms = new AtomicInteger();

  /** How often the recent frames were decompressed, oldest first. */
  private final LinkedHashMap<FrameId, Integer> missed = new LinkedHashMap<>();

  private final int expectedPasses;
  private long missedBytes;

  /** Takes the number of times that a frame may be decompressed without being admitted. */
  Admission(int expectedPasses) {
    this.expectedPasses = expectedPasses;
  }

  /** Counts a VM until the result is run. */
  Runnable addVm(boolean isPrefetching) {
    AtomicInteger count = isPrefetching ? prefetchingVms : vms;
    count.incrementAndGet();
    return count::decrementAndGet;
  }

  /**
   * Records a miss, and returns the reason to admit the frame, if any. A further miss counts only
   * if the cache would have held the frame that long; otherwise a disk that does not fit would keep
   * replacing the whole cache.
   */
  synchronized FrameFiles.@Nullable Reason miss(FrameId frame, boolean isAhead, long cacheBytes) {
    int misses = missed.merge(frame, 1, (count, _) -> Math.min(count, expectedPasses) + 1);
    if (misses > expectedPasses) {
      return FrameFiles.Reason.REPEATED;
    }
    missedBytes += misses == 1 ? frame.plainLength() : 0;
    while (missedBytes > cacheBytes || missed.size() > MAX_MISSES) {
      missedBytes -= missed.pollFirstEntry().getKey().plainLength();
    }
    boolean isForVm = prefetchingVms.get() > 0 || (vms.get() > 0 && !isAhead);
    return isForVm ? FrameFiles.Reason.REQUESTED : null;
  }

  synchronized void forget() {
    missed.clear();
    missedBytes = 0;
  }
}
