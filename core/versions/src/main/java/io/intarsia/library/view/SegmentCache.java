package io.intarsia.library.view;

import io.intarsia.bytes.work.Budget;
import io.intarsia.library.manifest.BlockMap;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Caches the segments of a disk's block map in otherwise unused memory, because random reads of a
 * large disk need all of them. Thread-safe.
 */
final class SegmentCache {
  private static final int MAX_SEGMENTS = 1 << 14;

  /** At about 90 bytes each. Otherwise one pass over a large disk would fill a large heap. */
  private static final int MAX_EXTENTS = Budget.scaled(1 << 21);

  private final BlockMap map;

  /** Direct-mapped by segment number. */
  private final AtomicReferenceArray<@Nullable SoftReference<SegmentExtents>> segments;

  private final Object[] loading = new Object[64];

  /** The number of extents in each occupied slot, oldest first. */
  private final SequencedMap<Integer, Integer> extentsBySlot = new LinkedHashMap<>();

  private long extents;

  SegmentCache(BlockMap map) {
    this.map = map;
    long count = Math.ceilDiv(map.diskSize(), BlockMap.SEGMENT_BYTES);
    this.segments = new AtomicReferenceArray<>(Math.clamp(count, 1, MAX_SEGMENTS));
    Arrays.setAll(loading, _ -> new Object());
  }

  /** The segment that starts at a disk offset, loaded by one thread at a time. */
  SegmentExtents get(long start) throws IOException {
    int slot = (int) (start / BlockMap.SEGMENT_BYTES % segments.length());
    SegmentExtents known = known(slot, start);
    if (known != null) {
      return known;
    }
    synchronized (loading[slot % loading.length]) {
      known = known(slot, start);
      if (known == null) {
        known = SegmentExtents.load(map, start);
        put(slot, known);
      }
      return known;
    }
  }

  private synchronized void put(int slot, SegmentExtents segment) {
    Integer replaced = extentsBySlot.putLast(slot, segment.extents().size());
    extents += segment.extents().size() - (replaced == null ? 0 : replaced);
    segments.set(slot, new SoftReference<>(segment));
    while (extents > MAX_EXTENTS && extentsBySlot.size() > 1) {
      Map.Entry<Integer, Integer> oldest = extentsBySlot.pollFirstEntry();
      extents -= oldest.getValue();
      segments.set(oldest.getKey(), null);
    }
  }

  private @Nullable SegmentExtents known(int slot, long start) {
    SoftReference<SegmentExtents> reference = segments.get(slot);
    SegmentExtents known = reference == null ? null : reference.get();
    return known != null && known.start() == start ? known : null;
  }
}
