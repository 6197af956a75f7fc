package io.intarsia.store.gc;

import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Supplies the root objects of the existing versions. Implemented by the library. */
public interface RootsSource {
  RootsSource NONE = () -> new Roots(List.of(), 0);

  /** The manifests of all existing versions. */
  Roots roots() throws IOException;

  /** The distinct chunks that the versions read first, in order. */
  default List<Fingerprint> readFirst() throws IOException {
    return List.of();
  }

  /** Whether frames beyond the frame size are split even if these versions do not read them. */
  default boolean convertsAllFrames() {
    return false;
  }

  /** Called with the stored bytes of such frames' packs, if any, before they are rewritten. */
  default void converting(long packBytes) throws IOException {}

  /**
   * The root objects as of record number {@code lastRecord}.
   *
   * @param incomplete further roots, which have lost data; what is left of them is kept
   */
  record Roots(Collection<Fingerprint> objects, long lastRecord, Incomplete incomplete) {
    public Roots(Collection<Fingerprint> objects, long lastRecord) {
      this(objects, lastRecord, new Incomplete(List.of(), Set.of(), _ -> false));
    }
  }

  /** Roots with lost data; {@code isAffected} accepts what is lost or references lost data. */
  record Incomplete(
      List<Fingerprint> roots, Set<Fingerprint> lostObjects, Predicate<Fingerprint> isAffected) {}
}
