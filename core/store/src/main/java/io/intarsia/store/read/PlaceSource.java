package io.intarsia.store.read;

import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.List;

/** Locates chunks. Thread-safe. */
@FunctionalInterface
public interface PlaceSource {
  /**
   * All places of a chunk, the best first; none if it is not known.
   *
   * @throws io.intarsia.store.error.DamagedException if damage hides the answer
   */
  List<Place> places(Fingerprint fingerprint) throws IOException;

  /** Picks up the changes that others have made. */
  default void refresh() throws IOException {}
}
