package io.intarsia.store.gc;

import io.intarsia.store.PackId;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.index.IndexSegment;
import io.intarsia.store.index.IndexView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Measures the read amplification of some versions, caused by whole frames. Not thread-safe.
 *
 * @param neededBytes plain bytes that the versions need
 * @param first the layout of the chunks that are read first; null if that does not matter
 */
record Layout(
    Marks wanted,
    Map<PackId, Long> inVain,
    long neededBytes,
    @Nullable Layout first,
    Reframing reframing) {
  /** The tolerated excess reading, as a fraction of the needed bytes. */
  private static final double SLACK = 0.1;

  static final Layout NONE =
      new Layout(new Marks(IndexView.empty()), Map.of(), 0, null, Reframing.NONE);

  /** Measures the {@code wanted} chunks; {@code readFirst} are to be grouped separately. */
  static Layout of(Marks wanted, List<Fingerprint> readFirst) throws DamagedException {
    if (readFirst.isEmpty()) {
      return of(wanted, (Layout) null);
    }
    Marks first = new Marks(wanted.view());
    for (Fingerprint chunk : readFirst) {
      first.markChunk(chunk);
    }
    return of(wanted, of(first, (Layout) null));
  }

  private static Layout of(Marks wanted, @Nullable Layout first) throws DamagedException {
    Map<PackId, Long> inVain = new HashMap<>();
    long needed = 0;
    for (int number = 0; number < wanted.view().segments().size(); number++) {
      IndexSegment segment = wanted.view().segments().get(number);
      int[] bytes = new int[segment.frameCount()];
      for (long entry = 0; entry < segment.entryCount(); entry++) {
        if (wanted.isMarked(number, entry)) {
          bytes[segment.frameOrdinal(entry)] += segment.length(entry);
        }
      }
      for (int frame = 0; frame < bytes.length; frame++) {
        if (bytes[frame] > 0) {
          needed += bytes[frame];
          long rest = Math.max(0, segment.plainLength(frame) - bytes[frame]);
          PackId pack = segment.packs().get(segment.packOfFrame(frame)).id();
          inVain.merge(pack, rest, Long::sum);
        }
      }
    }
    return new Layout(wanted, inVain, needed, first, Reframing.NONE);
  }

  /** This layout, with packs that are to be rewritten in any case. */
  Layout with(Reframing small) {
    return new Layout(wanted, inVain, neededBytes, first, small);
  }

  /** Plain bytes that are read only because they share a frame with needed ones. */
  private long inVainBytes() {
    return inVain.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Plain bytes of the frames that contain needed chunks. */
  long readBytes() {
    return neededBytes + inVainBytes();
  }

  /** The value of {@link #readBytes} after these packs are rewritten. */
  long readBytesWithout(Collection<PackId> rewritten) {
    return readBytes() - rewritten.stream().mapToLong(pack -> inVain.getOrDefault(pack, 0L)).sum();
  }

  /** Whether the versions need what is in that pack. */
  boolean isWanted(Fingerprint fingerprint, PackId pack) throws DamagedException {
    return wanted.isMarked(fingerprint, pack);
  }

  /** Chooses the packs that need reframing or cause the most excess reading. */
  Set<PackId> choose(Collection<PackUse> candidates) {
    List<PackUse> costly = new ArrayList<>();
    for (PackUse use : candidates) {
      if (inVain.getOrDefault(use.pack().id(), 0L) > 0) {
        costly.add(use);
      }
    }
    costly.sort((a, b) -> Double.compare(inVainPart(b), inVainPart(a)));
    Set<PackId> chosen = first == null ? new HashSet<>() : first.choose(candidates);
    for (PackUse use : candidates) {
      if (reframing.packs().contains(use.pack().id())) {
        chosen.add(use.pack().id());
      }
    }
    double left = inVainBytes();
    for (PackUse use : costly) {
      if (left <= neededBytes * SLACK) {
        break;
      }
      chosen.add(use.pack().id());
      left -= inVain.getOrDefault(use.pack().id(), 0L);
    }
    return chosen;
  }

  private double inVainPart(PackUse use) {
    return (double) inVain.getOrDefault(use.pack().id(), 0L) / Math.max(1, use.pack().length());
  }
}
