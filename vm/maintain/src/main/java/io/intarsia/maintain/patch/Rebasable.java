package io.intarsia.maintain.patch;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The outdated images. The list covers the whole library, so it is read again only for an image
 * whose family has changed since. Thread-safe.
 */
final class Rebasable {
  private final LibraryServices library;
  private final Set<ImageReference> defaults = new HashSet<>();
  private final Map<String, OutdatedImage> outdated = new HashMap<>();

  Rebasable(LibraryServices library) {
    this.library = library;
  }

  /**
   * Null if the image is not outdated.
   *
   * @param family the default versions of the image and of its ancestors
   */
  synchronized @Nullable OutdatedImage find(List<ImageReference> family) throws IOException {
    if (!defaults.containsAll(family)) {
      List<ImageSummary> images = library.list();
      List<OutdatedImage> entries = library.outdated();
      defaults.clear();
      images.forEach(each -> defaults.add(new ImageReference(each.name(), each.defaultVersion())));
      outdated.clear();
      entries.forEach(each -> outdated.put(each.image(), each));
    }
    return outdated.get(family.getFirst().name());
  }
}
