package io.intarsia.server.page;

import io.intarsia.bytes.SizeText;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.maintenance.LibraryStats;
import io.intarsia.library.overview.Overview;
import io.intarsia.library.overview.StoreUse;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.server.attention.Growth;
import io.intarsia.server.attention.Room;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the page of the store tells.
 *
 * @param room of the disk that the store lies on; null in a cluster
 * @param images those that take most, the largest first
 * @param damaged versions that lost something
 * @param damagedPacks also where no version needs what is damaged
 */
public record StoreState(
    LibraryStats stats,
    @Nullable Room room,
    Growth growth,
    List<ImageUse> images,
    List<ImageReference> damaged,
    int damagedPacks) {
  private static final int LARGEST = 12;

  static StoreState of(Library library, Instant now) throws IOException {
    LibraryStats stats = library.stats();
    Overview overview = Libraries.overview(library);
    StoreUse use = Objects.requireNonNull(overview.use());
    Map<Long, List<StoreUse.Added>> byImage =
        use.versions().stream().collect(Collectors.groupingBy(StoreUse.Added::imageId));
    List<ImageUse> largest =
        overview.images().values().stream()
            .map(image -> ImageUse.of(image.name(), byImage.getOrDefault(image.id(), List.of())))
            .sorted(Comparator.comparingLong(ImageUse::storedBytes).reversed())
            .limit(LARGEST)
            .toList();
    return new StoreState(
        stats,
        Room.of(use, now),
        Growth.of(use.versions(), now),
        largest,
        overview.damaged(),
        use.damagedPacks());
  }

  /** How much less is stored than all disks would take by themselves, in percent. */
  public long savedPercent() {
    return stats.virtualBytes() == 0
        ? 0
        : Math.max(0, 100 - Math.round(100.0 * stats.storedBytes() / stats.virtualBytes()));
  }

  /** What disks are, what is on them, and what of it had to be stored. */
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

  /** The largest images, beside each other. */
  public List<Bar> largest() {
    long most = images.isEmpty() ? 0 : images.getFirst().storedBytes();
    return images.stream()
        .map(image ->
            new Bar(
                image.name(),
                Address.of("images", image.name()),
                image.storedBytes(),
                most,
                SizeText.of(image.storedBytes())
                    + " for "
                    + SizeText.of(image.virtualBytes())
                    + (image.versions() == 1 ? "" : " in " + image.versions() + " versions")))
        .toList();
  }
}
