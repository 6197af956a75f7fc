package io.intarsia.library.publish;

import io.intarsia.catalog.Image;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The versions that one reader may download, ascending, and the default if it is among them.
 *
 * @param permitted those that the reader may also check out
 * @param exact those that a release up to 0.8.0 published under the requested name
 */
public record ReadableImage(
    String name,
    long id,
    List<Integer> versions,
    @Nullable Integer defaultVersion,
    Set<Long> permitted,
    Set<Long> exact) {
  static ReadableImage of(
      Image image, SortedSet<Long> versions, Set<Long> permitted, Set<Long> exact) {
    Long number = image.defaultVersion();
    Integer chosen = number != null && versions.contains(number) ? number.intValue() : null;
    return new ReadableImage(
        image.name(), image.id(), Entry.numbers(versions), chosen, permitted, exact);
  }
}
