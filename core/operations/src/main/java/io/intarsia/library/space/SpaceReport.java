package io.intarsia.library.space;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The space that the images take.
 *
 * @param images largest first; empty if the figures are unknown or hidden from the user
 * @param estimated whether versions were added or removed since the last measurement
 */
public record SpaceReport(List<Entry> images, boolean estimated) {
  /** No figures are available, and measuring would not help. */
  public static final SpaceReport NONE = new SpaceReport(List.of(), false);

  /** One image. */
  public record Entry(String image, ImageSpace space) {}

  public SpaceReport {
    images =
        images.stream()
            .sorted((a, b) -> Long.compare(b.space().totalBytes(), a.space().totalBytes()))
            .toList();
  }

  public @Nullable ImageSpace of(String image) {
    return images.stream()
        .filter(entry -> entry.image().equals(image))
        .map(Entry::space)
        .findFirst()
        .orElse(null);
  }

  /** The rest of a store of this size: data that awaits gc, the catalog and other metadata. */
  public long otherBytes(long storedBytes) {
    return Math.max(
        0, storedBytes - images.stream().mapToLong(entry -> entry.space().totalBytes()).sum());
  }
}
