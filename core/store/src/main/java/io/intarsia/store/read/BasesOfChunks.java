package io.intarsia.store.read;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.store.FrameId;
import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Guesses a chunk's base from its offset in a dependent frame: bases are listed in chunk order and
 * are usually as long as their chunks. Not thread-safe.
 */
public final class BasesOfChunks {
  private static final int MAX_FRAMES = 64;

  private final PlaceSource places;
  private final PackReader packs;
  private final RecentlyUsed<FrameId, List<Run>> frames = new RecentlyUsed<>(MAX_FRAMES);

  private record Run(Fingerprint base, long end) {}

  public BasesOfChunks(PlaceSource places, PackReader packs) {
    this.places = places;
    this.packs = packs;
  }

  /** The base of the chunk at a place; null if there is none or it is not known. */
  public @Nullable Fingerprint of(Place place) {
    List<Run> runs = frames.get(place.frame(), () -> read(place.frame()));
    long middle = place.offset() + place.length() / 2L;
    for (Run run : runs) {
      if (middle < run.end) {
        return run.base;
      }
    }
    return runs.isEmpty() ? null : runs.getLast().base;
  }

  private List<Run> read(FrameId frame) {
    List<Run> runs = new ArrayList<>();
    long end = 0;
    try {
      for (Fingerprint base : packs.bases(frame)) {
        List<Place> found = places.places(base);
        end += found.isEmpty() ? 0 : found.getFirst().length();
        runs.add(new Run(base, end));
      }
    } catch (IOException e) {
      return List.of(); // an unreadable hint is ignored
    }
    return runs;
  }
}
