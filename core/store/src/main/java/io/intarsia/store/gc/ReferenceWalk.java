package io.intarsia.store.gc;

import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintSet;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;

/**
 * Visits each reachable object once, to a bounded depth. Memory holds the references along the
 * current path, and 44 to 56 bytes per visited object unless the caller tracks them. A chunk is
 * reported once for each object that references it. Not thread-safe.
 */
public final class ReferenceWalk {
  private final ChunkReader reader;
  private final Visited visited;

  public interface Visitor {
    /** Called in pre-order, with depth 0 for a root; return false to skip the references. */
    boolean object(Fingerprint fingerprint, StoredObject object, int depth) throws IOException;

    void chunk(Fingerprint chunk, Fingerprint referrer) throws IOException;

    /** An object that is missing or damaged; throws the problem unless overridden. */
    default void unreadable(Fingerprint object, StoreException problem) throws IOException {
      throw problem;
    }
  }

  @FunctionalInterface
  interface Visited {
    /** Adds an object; false if it was there. */
    boolean add(Fingerprint object) throws IOException;
  }

  public ReferenceWalk(ChunkReader reader) {
    this(reader, new FingerprintSet()::add);
  }

  ReferenceWalk(ChunkReader reader, Visited visited) {
    this.reader = reader;
    this.visited = visited;
  }

  /**
   * Walks from one root; what earlier calls visited is not visited again.
   *
   * @throws InvalidObjectException if a chain of references is longer than {@link
   *     StoredObject#MAX_DEPTH}
   */
  public void walk(Fingerprint root, Visitor visitor) throws IOException {
    ArrayDeque<Iterator<Fingerprint>> levels = new ArrayDeque<>();
    levels.push(List.of(root).iterator());
    while (!levels.isEmpty()) {
      if (!levels.getFirst().hasNext()) {
        levels.pop();
        continue;
      }
      Fingerprint next = levels.getFirst().next();
      if (visited.add(next)) {
        List<Fingerprint> below = visit(next, levels.size() - 1, visitor);
        if (!below.isEmpty()) {
          if (levels.size() > StoredObject.MAX_DEPTH) {
            throw new InvalidObjectException(
                "references from " + root + " are nested deeper than " + StoredObject.MAX_DEPTH);
          }
          levels.push(below.iterator());
        }
      }
    }
  }

  private List<Fingerprint> visit(Fingerprint fingerprint, int depth, Visitor visitor)
      throws IOException {
    StoredObject object;
    try {
      object = reader.readObject(fingerprint);
    } catch (StoreException e) {
      visitor.unreadable(fingerprint, e);
      return List.of();
    }
    if (!visitor.object(fingerprint, object, depth)) {
      return List.of();
    }
    for (Fingerprint chunk : object.chunkRefs()) {
      visitor.chunk(chunk, fingerprint);
    }
    return object.objectRefs();
  }
}
