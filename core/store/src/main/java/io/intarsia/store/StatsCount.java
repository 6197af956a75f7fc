package io.intarsia.store;

import io.intarsia.store.error.DamagedException;
import io.intarsia.store.index.FramePacks;
import io.intarsia.store.index.IndexLayout;
import io.intarsia.store.index.IndexSegment;
import io.intarsia.store.index.IndexView;
import io.intarsia.store.index.SegmentPack;
import io.intarsia.store.pack.PackLayout;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/** Computes a store's statistics from its index. */
final class StatsCount {
  private final long[] entries = new long[2];
  private final long[] plainBytes = new long[2];
  private final Set<PackId> packs = new HashSet<>();

  private StatsCount() {}

  static StoreStats of(StoreBackend location, IndexView view) throws IOException {
    StatsCount count = new StatsCount();
    for (int i = 0; i < view.segments().size(); i++) {
      count.add(view, i);
    }
    return new StoreStats(
        count.entries[PackLayout.CHUNKS],
        count.plainBytes[PackLayout.CHUNKS],
        count.entries[PackLayout.OBJECTS],
        count.plainBytes[PackLayout.OBJECTS],
        count.packs.size(),
        location.storedBytes(""),
        location.storedBytes(IndexLayout.PREFIX));
  }

  private void add(IndexView view, int number) throws DamagedException {
    IndexSegment segment = view.segments().get(number);
    boolean[] counted = new boolean[segment.packs().size()];
    for (int i = 0; i < counted.length; i++) {
      counted[i] = view.state(number, i) == 0 && packs.add(segment.packs().get(i).id());
    }
    for (int frame = 0; frame < segment.frameCount(); frame++) {
      int pack = segment.packOfFrame(frame);
      if (counted[pack]) {
        plainBytes[kind(segment.packs().get(pack))] += segment.plainLength(frame);
      }
    }
    FramePacks framePacks = new FramePacks(segment);
    for (long entry = 0; entry < segment.entryCount(); entry++) {
      int pack = framePacks.packOrdinal(entry);
      if (counted[pack]) {
        entries[kind(segment.packs().get(pack))]++;
      }
    }
  }

  private static int kind(SegmentPack pack) {
    return pack.kind() == PackLayout.OBJECTS ? PackLayout.OBJECTS : PackLayout.CHUNKS;
  }
}
