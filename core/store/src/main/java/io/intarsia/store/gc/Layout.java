package io.intarsia.store.gc;

import io.intarsia.store.FrameId;
import io.intarsia.store.PackId;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.index.IndexSegment;
import io.intarsia.store.index.IndexView;
import io.intarsia.store.range.RangeCache;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Measures the read amplification of some versions, caused by whole frames. Not thread-safe.
 *
 * @param neededBytes plain bytes that the versions need
 * @param first the layout of the chunks that are read first; null if that does not matter
 * @param oversized packs that are rewritten in any case, because their frames are too large
 */
record Layout(
    Marks wanted,
    Map<PackId, Long> wasted,
    long neededBytes,
    @Nullable Layout first,
    Set<PackId> oversized) {
  /** The tolerated excess reading, as a fraction of the needed bytes. */
  private static final double SLACK = 0.1;

  static final Layout NONE = new Layout(new Marks(IndexView.empty()), Map.of(), 0, null, Set.of());

  /** Measures the {@code wanted} chunks; {@code readFirst} are to be grouped separately. */
  static Layout of(Marks wanted, List<Fingerprint> readFirst, Set<PackId> oversized)
      throws DamagedException {
    Layout first = null;
    if (!readFirst.isEmpty()) {
      Marks chunks = new Marks(wanted.view());
      for (Fingerprint chunk : readFirst) {
        chunks.markChunk(chunk);
      }
      first = of(chunks, List.of(), Set.of());
      addGaps(chunks, first.wasted);
    }
    Map<PackId, Long> wasted = new HashMap<>();
    for (int number = 0; number < wanted.view().segments().size(); number++) {
      IndexSegment segment = wanted.view().segments().get(number);
      BitSet frames = wanted.frames(number);
      for (int frame = frames.nextSetBit(0); frame >= 0; frame = frames.nextSetBit(frame + 1)) {
        PackId pack = segment.packs().get(segment.packOfFrame(frame)).id();
        wasted.merge(pack, (long) segment.plainLength(frame), Long::sum);
      }
    }
    long needed = 0;
    for (PackUse use : PackUse.count(wanted).values()) {
      needed += use.liveBytes();
      wasted.computeIfPresent(use.pack().id(), (_, read) -> Math.max(0, read - use.liveBytes()));
    }
    return new Layout(wanted, wasted, needed, first, oversized);
  }

  /** A booting node either downloads the gap between two frames, or sends another request. */
  private static void addGaps(Marks chunks, Map<PackId, Long> wasted) throws DamagedException {
    SortedSet<FrameId> needed = new TreeSet<>();
    for (int number = 0; number < chunks.view().segments().size(); number++) {
      IndexSegment segment = chunks.view().segments().get(number);
      BitSet frames = chunks.frames(number);
      for (int frame = frames.nextSetBit(0); frame >= 0; frame = frames.nextSetBit(frame + 1)) {
        needed.add(segment.frame(frame));
      }
    }
    FrameId previous = null;
    for (FrameId frame : needed) {
      if (previous != null && previous.pack().equals(frame.pack())) {
        long gap = frame.offset() - previous.offset() - previous.storedLength();
        wasted.merge(frame.pack(), Math.min(gap, RangeCache.SLICE_BYTES), Long::sum);
      }
      previous = frame;
    }
  }

  /** Plain bytes that are read only because they share a frame with needed ones. */
  private long wastedBytes() {
    return wasted.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Plain bytes of the frames that contain needed chunks. */
  long readBytes() {
    return neededBytes + wastedBytes();
  }

  /** The value of {@link #readBytes} after these packs are rewritten. */
  long readBytesWithout(Collection<PackId> rewritten) {
    return readBytes() - rewritten.stream().mapToLong(pack -> wasted.getOrDefault(pack, 0L)).sum();
  }

  /** Whether the versions need what is in that pack. */
  boolean isWanted(Fingerprint fingerprint, PackId pack) throws DamagedException {
    return wanted.isMarked(fingerprint, pack);
  }

  /** Chooses the packs that need reframing or cause the most excess reading. */
  Set<PackId> choose(Collection<PackUse> candidates) {
    List<PackUse> costly = new ArrayList<>();
    for (PackUse use : candidates) {
      if (wasted.getOrDefault(use.pack().id(), 0L) > 0) {
        costly.add(use);
      }
    }
    costly.sort((a, b) -> Double.compare(wastedFraction(b), wastedFraction(a)));
    Set<PackId> chosen = first == null ? new HashSet<>() : first.choose(candidates);
    for (PackUse use : candidates) {
      if (oversized.contains(use.pack().id())) {
        chosen.add(use.pack().id());
      }
    }
    double left = wastedBytes();
    for (PackUse use : costly) {
      if (left <= neededBytes * SLACK) {
        break;
      }
      chosen.add(use.pack().id());
      left -= wasted.getOrDefault(use.pack().id(), 0L);
    }
    return chosen;
  }

  private double wastedFraction(PackUse use) {
    return (double) wasted.getOrDefault(use.pack().id(), 0L) / Math.max(1, use.pack().length());
  }
}
