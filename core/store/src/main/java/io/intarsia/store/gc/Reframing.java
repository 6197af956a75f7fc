package io.intarsia.store.gc;

import io.intarsia.store.PackId;
import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.index.IndexSegment;
import io.intarsia.store.index.IndexView;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.read.PackReader;
import java.io.IOException;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;

/** The chunks that belong in small frames, and the packs that have them in larger ones. */
record Reframing(Marks chunks, Set<PackId> packs) {
  static final Reframing NONE = new Reframing(new Marks(IndexView.empty()), Set.of());

  /** Also marks the delta bases of the chunks, since each read of a small frame reads its base. */
  static Reframing of(Marks chunks, PackReader reader, int chunkSize) throws IOException {
    int segments = chunks.view().segments().size();
    for (int segment = 0; segment < segments; segment++) {
      markBases(chunks, segment, reader);
    }
    Set<PackId> packs = new HashSet<>();
    for (int number = 0; number < segments; number++) {
      IndexSegment segment = chunks.view().segments().get(number);
      for (long entry = 0; entry < segment.entryCount(); entry++) {
        if (chunks.isMarked(number, entry) && segment.length(entry) == chunkSize) {
          Place place = IndexView.place(segment, entry);
          if (!place.isSmallFrame(chunkSize)) {
            packs.add(place.frame().pack());
          }
        }
      }
    }
    return new Reframing(chunks, packs);
  }

  private static void markBases(Marks chunks, int number, PackReader reader) throws IOException {
    IndexSegment segment = chunks.view().segments().get(number);
    BitSet frames = new BitSet();
    for (long entry = 0; entry < segment.entryCount(); entry++) {
      if (chunks.isMarked(number, entry)
          && segment.packs().get(segment.packOrdinal(entry)).kind() == PackLayout.DEPENDENT) {
        frames.set(segment.frameOrdinal(entry));
      }
    }
    for (int frame = frames.nextSetBit(0); frame >= 0; frame = frames.nextSetBit(frame + 1)) {
      for (Fingerprint base : reader.bases(segment.frame(frame))) {
        chunks.markBase(base);
      }
    }
  }

  /** Whether a full chunk leaves this pack for a small frame. */
  boolean holds(Fingerprint chunk, PackId pack) throws DamagedException {
    return packs.contains(pack) && chunks.isMarked(chunk, pack);
  }
}
