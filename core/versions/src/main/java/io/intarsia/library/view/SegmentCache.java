package io.intarsia.library.view;

import io.intarsia.bytes.Budget;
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
  private static final int MAX_PLACES = Budget.scaled(1 << 21);

  private final BlockMap map;

  /** Direct-mapped by segment number. */
  private final AtomicReferenceArray<@Nullable SoftReference<SegmentPlaces>> segments;

  private final Object[] loading = new Object[64];

  /** The number of places in each occupied slot, oldest first. */
  private final SequencedMap<Integer, Integer> placesBySlot = new LinkedHashMap<>();

  private long places;

  SegmentCache(BlockMap map) {
    this.map = map;
    long count = Math.ceilDiv(map.diskSize(), BlockMap.SEGMENT_BYTES);
    this.segments = new AtomicReferenceArray<>(Math.clamp(count, 1, MAX_SEGMENTS));
    Arrays.setAll(loading, _ -> new Object());
  }

  /** The segment that starts at a disk offset, loaded by one thread at a time. */
  SegmentPlaces get(long start) throws IOException {
    int slot = (int) (start / BlockMap.SEGMENT_BYTES % segments.length());
    SegmentPlaces known = known(slot, start);
    if (known != null) {
      return known;
    }
    synchronized (loading[slot % loading.length]) {
      known = known(slot, start);
      if (known == null) {
        known = SegmentPlaces.load(map, start);
        put(slot, known);
      }
      return known;
    }
  }

  private synchronized void put(int slot, SegmentPlaces segment) {
    Integer replaced = placesBySlot.putLast(slot, segment.places().size());
    places += segment.places().size() - (replaced == null ? 0 : replaced);
    segments.set(slot, new SoftReference<>(segment));
    while (places > MAX_PLACES && placesBySlot.size() > 1) {
      Map.Entry<Integer, Integer> oldest = placesBySlot.pollFirstEntry();
      places -= oldest.getValue();
      segments.set(oldest.getKey(), null);
    }
  }

  private @Nullable SegmentPlaces known(int slot, long start) {
    SoftReference<SegmentPlaces> reference = segments.get(slot);
    SegmentPlaces known = reference == null ? null : reference.get();
    return known != null && known.start() == start ? known : null;
  }
}
