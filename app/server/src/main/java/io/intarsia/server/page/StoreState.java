package io.intarsia.server.page;

import io.intarsia.bytes.SizeText;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.maintenance.LibraryStats;
import io.intarsia.library.overview.Overview;
import io.intarsia.library.overview.StoreUse;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.space.SpaceReport;
import io.intarsia.library.space.SpaceService;
import io.intarsia.server.attention.Growth;
import io.intarsia.server.attention.Room;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The view model of the store page.
 *
 * @param room the space on the store's disk; null in a cluster
 * @param damaged versions with lost data
 * @param damagedPacks includes packs whose damage affects no version
 */
public record StoreState(
    LibraryStats stats,
    @Nullable Room room,
    Growth growth,
    SpaceReport space,
    List<ImageReference> damaged,
    int damagedPacks) {
  private static final int LARGEST = 12;

  static StoreState of(Library library, Instant now) throws IOException {
    LibraryStats stats = library.stats();
    Overview overview = Libraries.overview(library);
    StoreUse use = Objects.requireNonNull(overview.use());
    return new StoreState(
        stats,
        Room.of(use, now),
        Growth.of(use.versions(), now),
        SpaceService.of(library).estimate(),
        overview.damaged(),
        use.damagedPacks());
  }

  /** The space saved compared with storing every disk in full, in percent. */
  public long savedPercent() {
    return stats.virtualBytes() == 0
        ? 0
        : Math.max(0, 100 - Math.round(100.0 * stats.storedBytes() / stats.virtualBytes()));
  }

  /** Bars for the virtual size, the data, the deduplicated data and the stored size. */
  public List<Bar> saved() {
    long most = Math.max(stats.virtualBytes(), stats.storedBytes());
    return List.of(
        bar("Disks", stats.virtualBytes(), most),
        bar("Data on disks", stats.dataBytes(), most),
        bar("After deduplication", stats.chunkBytes(), most),
        bar("Stored", stats.storedBytes(), most));
  }

  private static Bar bar(String name, long bytes, long most) {
    return new Bar(name, null, bytes, most, SizeText.of(bytes));
  }

  /** Bars for the largest images. */
  public List<Bar> largest() {
    long most = space.images().isEmpty() ? 0 : space.images().getFirst().space().totalBytes();
    return space.images().stream()
        .limit(LARGEST)
        .map(entry ->
            new Bar(
                entry.image(),
                Address.of("images", entry.image()),
                entry.space().totalBytes(),
                most,
                SizeText.of(entry.space().exclusiveBytes())
                    + " exclusive, "
                    + SizeText.of(entry.space().sharedBytes())
                    + " shared"))
        .toList();
  }
}
