package io.intarsia.store.error;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** There is no store in a directory. */
public final class NoSuchStoreException extends StoreException {
  /** Takes the display name of any kind of location. */
  public NoSuchStoreException(String place) {
    this(place, place.startsWith("/") ? Path.of(place) : Path.of("STORE"), place.startsWith("/"));
  }

  /**
   * @param option the value that {@code --store} needs, or null for the default store
   * @param mayBeUnmounted whether the store may be on a disk of its own
   */
  public NoSuchStoreException(String place, @Nullable Path option, boolean mayBeUnmounted) {
    super(
        "there is no store in "
            + place
            + (mayBeUnmounted
                ? ": check that its disk is mounted. If there never was a store, run "
                : ": run ")
            + (option == null ? "'intarsia init'" : init(option.toString()))
            + " to create one");
  }

  private static String init(String store) {
    String word =
        store.matches("[\\w./@:+-]+")
            ? store
            : '"' + store.replaceAll("[\"$`\\\\]", "\\\\$0") + '"';
    return "'intarsia --store " + word + " init'";
  }
}
