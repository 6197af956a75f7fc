package io.intarsia.store.gc;

import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/** Supplies the root objects of the existing versions. Implemented by the library. */
public interface RootsSource {
  RootsSource NONE = () -> new Roots(List.of(), 0);

  /** The manifests of all existing versions. */
  Roots roots() throws IOException;

  /** The distinct chunks that the versions read first, in order. */
  default List<Fingerprint> readFirst() throws IOException {
    return List.of();
  }

  /** Whether the chunks below an object belong in small frames. */
  default boolean wantsSmallFrames(Fingerprint name, StoredObject object) throws IOException {
    return false;
  }

  /** The root objects as of record number {@code lastRecord}. */
  record Roots(Collection<Fingerprint> objects, long lastRecord) {}
}
