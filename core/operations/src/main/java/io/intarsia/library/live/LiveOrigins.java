package io.intarsia.library.live;

import io.intarsia.catalog.CatalogChange.LiveTakenOver;
import io.intarsia.library.record.VersionRecord;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The live images, and where they came from. A hand-over gives a disk a new id, but not a new
 * <i>origin</i>, which is the id that it had before its first one.
 */
public final class LiveOrigins {
  private final List<LiveRecord> images;
  private final Map<Long, Long> origins = new HashMap<>();
  private final Set<Long> superseded = new HashSet<>();
  private final Set<Long> redundant = new HashSet<>();

  /** Live images that have never moved. */
  LiveOrigins(List<LiveRecord> images) {
    this.images = images;
  }

  static LiveOrigins read(List<LiveRecord> images, LiveHosts records) throws IOException {
    Map<Long, Integer> firstLayers = new HashMap<>();
    images.forEach(live -> firstLayers.put(live.id(), live.firstLayer()));
    LiveOrigins found = new LiveOrigins(images);
    for (LiveRecord live : images) {
      boolean continues = true;
      VersionRecord record = records.record(live.id());
      while (record.change() instanceof LiveTakenOver taken) {
        continues &= Move.isHandOver(record);
        if (continues) {
          found.origins.put(live.id(), taken.id());
        }
        Integer firstLayer = firstLayers.get(taken.id());
        if (firstLayer != null && Move.isHandOver(record)) {
          found.superseded.add(taken.id());
        }
        if (firstLayer != null && record.notes().contains(Move.committed(firstLayer))) {
          found.redundant.add(taken.id());
        }
        record = records.record(taken.id());
      }
    }
    return found;
  }

  public List<LiveRecord> images() {
    return images;
  }

  /** What a hand-over has left behind counts as another disk, and gets a negative number. */
  public long of(LiveRecord live) {
    return isSuperseded(live) ? -live.id() : origins.getOrDefault(live.id(), live.id());
  }

  /** The live image that now holds a disk; null if it was discarded. */
  public @Nullable LiveRecord find(long origin) {
    return images.stream().filter(live -> of(live) == origin).findAny().orElse(null);
  }

  /** Null if there is none. */
  public @Nullable LiveRecord named(String name) {
    return images.stream().filter(live -> live.name().equals(name)).findAny().orElse(null);
  }

  /** Whether a hand-over has left it behind. */
  public boolean isSuperseded(LiveRecord live) {
    return superseded.contains(live.id());
  }

  /** Whether a {@link Move} has left it behind, and it has not been committed since. */
  public boolean isRedundant(LiveRecord live) {
    return redundant.contains(live.id());
  }
}
