package io.intarsia.store.gc;

import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/** Which objects the versions need that are not removed. The library implements it. */
public interface RootsSource {
  /** No version. */
  RootsSource NONE = () -> new Roots(List.of(), 0);

  /**
   * The manifests of all versions that are not removed.
   *
   * @return the roots, and the number of the newest record that they take into account
   */
  Roots roots() throws IOException;

  /**
   * Chunks that the versions need before all others, in that order, each once.
   *
   * @throws IOException if what says it cannot be read
   */
  default List<Fingerprint> readFirst() throws IOException {
    return List.of();
  }

  /**
   * What {@link RootsSource#roots} says.
   *
   * @param objects fingerprints of the root objects
   * @param lastRecord number of the newest record taken into account
   */
  record Roots(Collection<Fingerprint> objects, long lastRecord) {}
}
