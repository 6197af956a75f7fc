package io.intarsia.server.page;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.library.LocalServices;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.remote.download.Origin;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The source that {@code refresh} follows for an image, as its latest download recorded it.
 *
 * @param upstream the name of the upstream image; null if the source was given as a URL
 */
public record ImageOrigin(@Nullable String upstream) {
  private static final int MAX_NAME = 80;

  /** Finding the source reads the record of each version. */
  private static final RecentlyUsed<Object, Optional<ImageOrigin>> KNOWN =
      new RecentlyUsed<>(10_000);

  /** Null if no version was downloaded, or if damage prevents finding out. */
  static @Nullable ImageOrigin of(LocalServices library, ImageSummary image) {
    Object key = List.of(library.directory(), image.id(), image.versions(), image.created());
    try {
      return KNOWN.get(key, () -> read(library, image.name())).orElse(null);
    } catch (IOException e) {
      return null;
    }
  }

  private static Optional<ImageOrigin> read(LocalServices library, String image)
      throws IOException {
    List<String> notes = library.notes(image);
    return Optional.ofNullable(Origin.latest(notes)).map(last -> new ImageOrigin(last.upstream()));
  }

  /** Notes come from clients, so the name may be anything. */
  public String text() {
    return upstream == null || upstream.length() > MAX_NAME
        ? "follows a URL"
        : "follows upstream " + Shown.name(upstream);
  }
}
