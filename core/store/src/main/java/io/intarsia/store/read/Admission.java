package io.intarsia.store.read;

import io.intarsia.store.FrameId;
import io.intarsia.store.cache.FrameFiles;
import java.util.LinkedHashSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Decides which frames are worth writing to the read cache. A VM will probably return to its
 * frames. Other readers mostly pass over a disk once, so their frames are admitted only when they
 * are decompressed a second time. Thread-safe.
 */
final class Admission {
  /** Bounds the memory for remembering misses. */
  private static final int MAX_MISSES = 16_384;

  private final AtomicInteger vms = new AtomicInteger();
  private final AtomicInteger prefetchingVms = new AtomicInteger();

  /** The frames that were decompressed recently, oldest first. */
  private final LinkedHashSet<FrameId> missed = new LinkedHashSet<>();

  private long missedBytes;

  /** Counts a VM until the result is run. */
  Runnable addVm(boolean isPrefetching) {
    AtomicInteger count = isPrefetching ? prefetchingVms : vms;
    count.incrementAndGet();
    return count::decrementAndGet;
  }

  /**
   * Records a miss, and returns the reason to admit the frame, if any. A second miss counts only if
   * the cache would have held the frame that long; otherwise a disk that does not fit would keep
   * replacing the whole cache.
   */
  synchronized FrameFiles.@Nullable Reason miss(FrameId frame, boolean isAhead, long cacheBytes) {
    if (!missed.add(frame)) {
      return FrameFiles.Reason.REPEATED;
    }
    missedBytes += frame.plainLength();
    while (missedBytes > cacheBytes || missed.size() > MAX_MISSES) {
      missedBytes -= missed.removeFirst().plainLength();
    }
    boolean isForVm = prefetchingVms.get() > 0 || (vms.get() > 0 && !isAhead);
    return isForVm ? FrameFiles.Reason.REQUESTED : null;
  }

  synchronized void forget() {
    missed.clear();
    missedBytes = 0;
  }
}
