package io.intarsia.store.error;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** There is no store in a directory. */
public final class NoSuchStoreException extends StoreException {
  /** Takes the display name of any kind of location. */
  public NoSuchStoreException(String place) {
    this(place, place.startsWith("/") ? Path.of(place) : Path.of("STORE"));
  }

  /**
   * @param option the value that {@code --store} needs, or null for the default store
   */
  public NoSuchStoreException(String place, @Nullable Path option) {
    super(
        "there is no store in "
            + place
            + ": run "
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
