package io.intarsia.store.read;

import io.intarsia.store.FrameId;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Decompressed frames on the heap, evicted in LRU order. Those that were read ahead use at most
 * half of the space, so a sequential scan does not evict everything. Thread-safe.
 */
final class HeapFrames {
  /** Frames that were read ahead yield their space to others down to 1/n of the cache. */
  private static final int MIN_AHEAD_DIVISOR = 8;

  private final long maxBytes;
  private final LruList demanded = new LruList();
  private final LruList ahead = new LruList();

  HeapFrames(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  private static final class LruList {
    private final LinkedHashMap<FrameId, byte[]> frames = new LinkedHashMap<>(64, 0.75f, true);
    private long bytes;

    void put(FrameId frame, byte[] plain) {
      byte[] before = frames.put(frame, plain);
      bytes += plain.length - (before == null ? 0 : before.length);
    }

    void evictEldest() {
      bytes -= frames.pollFirstEntry().getValue().length;
    }

    void clear() {
      frames.clear();
      bytes = 0;
    }
  }

  /** The array must not be modified. */
  synchronized byte @Nullable [] find(FrameId frame) {
    byte[] known = demanded.frames.get(frame);
    return known != null ? known : ahead.frames.get(frame);
  }

  /** Evicts other frames, but never this one. */
  synchronized void put(FrameId frame, byte[] plain, boolean isAhead) {
    LruList last = isAhead ? ahead : demanded;
    last.put(frame, plain);
    while (ahead.bytes > maxBytes / 2 && ahead.frames.size() > 1) {
      ahead.evictEldest();
    }
    while (demanded.bytes + ahead.bytes > maxBytes) {
      boolean aheadYields = !isAhead && ahead.bytes > maxBytes / MIN_AHEAD_DIVISOR;
      LruList from = aheadYields || demanded.frames.isEmpty() ? ahead : demanded;
      if (from.frames.size() == 1 && from == last) {
        break;
      }
      from.evictEldest();
    }
  }

  synchronized void clear() {
    demanded.clear();
    ahead.clear();
  }
}
