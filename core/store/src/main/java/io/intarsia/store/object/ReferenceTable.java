package io.intarsia.store.object;

import io.intarsia.store.chunk.Fingerprint;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the references of an object while its body is written: each fingerprint once, in order
 * of first use, with the number by which the body names it. Objects and chunks are numbered apart,
 * each from 0. Not thread-safe.
 */
public final class ReferenceTable {
  private final Map<Fingerprint, Integer> objects = new LinkedHashMap<>();
  private final Map<Fingerprint, Integer> chunks = new LinkedHashMap<>();

  /** The number of the object in {@link #objects}. */
  public int object(Fingerprint fingerprint) {
    return objects.computeIfAbsent(fingerprint, _ -> objects.size());
  }

  /** The number of the chunk in {@link #chunks}. */
  public int chunk(Fingerprint fingerprint) {
    return chunks.computeIfAbsent(fingerprint, _ -> chunks.size());
  }

  /** References so far, of both kinds. */
  public int size() {
    return objects.size() + chunks.size();
  }

  public List<Fingerprint> objects() {
    return List.copyOf(objects.keySet());
  }

  public List<Fingerprint> chunks() {
    return List.copyOf(chunks.keySet());
  }
}
