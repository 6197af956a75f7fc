package io.intarsia.store.read;

import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.List;

/** Locates chunks. Thread-safe. */
@FunctionalInterface
public interface PlaceSource {
  /**
   * The places of a chunk, the best first; none if it is not known. If one of them needs no base,
   * the others may be omitted.
   *
   * @throws io.intarsia.store.error.DamagedException if damage hides the answer
   */
  List<Place> places(Fingerprint fingerprint) throws IOException;

  /** All places of a chunk, including the changes that others have made. */
  default List<Place> placesNow(Fingerprint fingerprint) throws IOException {
    return places(fingerprint);
  }
}
