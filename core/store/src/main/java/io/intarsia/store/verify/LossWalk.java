package io.intarsia.store.verify;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.work.Budget;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.PackId;
import io.intarsia.store.Place;
import io.intarsia.store.Store;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintSet;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.index.Index;
import io.intarsia.store.index.IndexView;
import io.intarsia.store.object.StoredObject;
import io.intarsia.store.pack.PackLayout;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds everything that roots need and that is damaged or in no pack. Each object is read once,
 * however many roots need it, and is kept in a {@link FingerprintSet}. Data that only a condemned
 * pack has counts as lost, since that pack may be deleted at any time. Not thread-safe.
 */
public final class LossWalk {
  private final Objects objects;
  private final Losses isLost;
  private final IoConsumer<List<Fingerprint>> prefetch;
  private final FingerprintSet visited = new FingerprintSet();
  private final Set<Fingerprint> affected = new HashSet<>();
  private final Set<Fingerprint> lostObjects = new HashSet<>();
  private final Set<Fingerprint> lostChunks = new HashSet<>();

  private record Level(Fingerprint fingerprint, Iterator<Fingerprint> references) {}

  @FunctionalInterface
  public interface Losses {
    boolean test(Fingerprint fingerprint) throws IOException;
  }

  public interface Objects {
    /** An object; null if it cannot be read. */
    @Nullable StoredObject find(Fingerprint fingerprint) throws IOException;
  }

  /** The test {@code isLost} is applied to chunks and to objects, whether found or not. */
  public LossWalk(Objects objects, Losses isLost) {
    this(objects, isLost, _ -> {});
  }

  private LossWalk(Objects objects, Losses isLost, IoConsumer<List<Fingerprint>> prefetch) {
    this.prefetch = prefetch;
    this.objects = objects;
    this.isLost = isLost;
  }

  /**
   * A walk of the store as it is now. Read the roots first: a later version may need packs that the
   * walk does not see. Fails if the index is damaged, since absence then proves nothing.
   */
  public static LossWalk of(Store store) throws IOException {
    return of(store, List.of());
  }

  /** Like {@link #of(Store)}, but also counts what a verification found to be lost. */
  public static LossWalk of(Store store, List<StoreVerifyResult.Damage> found) throws IOException {
    IndexView view = store.parts().index().refresh();
    Set<Fingerprint> lost = stillLost(found, view);
    return new LossWalk(
        object -> read(object, store.reader()),
        fingerprint -> lost.contains(fingerprint) || !isAvailable(fingerprint, store),
        new ObjectDownloads(view, store.reader())::fetch);
  }

  /** A retried check-in may have stored again what its first attempt left behind. */
  private static Set<Fingerprint> stillLost(List<StoreVerifyResult.Damage> found, IndexView view)
      throws IOException {
    Set<PackId> damaged = new HashSet<>();
    for (StoreVerifyResult.Damage damage : found) {
      PackId pack = PackLayout.id(damage.file());
      if (pack != null) {
        damaged.add(pack);
      }
    }
    Set<Fingerprint> lost = new HashSet<>();
    for (StoreVerifyResult.Damage damage : found) {
      for (Fingerprint fingerprint : damage.lost()) {
        if (!damage.isLeftBehind() || isOnlyIn(damaged, fingerprint, view)) {
          lost.add(fingerprint);
        }
      }
    }
    return lost;
  }

  /** A walk that counts everything held only by the {@code damaged} packs as lost. */
  public static LossWalk without(Store store, Set<PackId> damaged) throws IOException {
    IndexView view = store.parts().index().refresh();
    return new LossWalk(
        object -> read(object, store.reader()),
        fingerprint -> isOnlyIn(damaged, fingerprint, view));
  }

  private static boolean isOnlyIn(Set<PackId> packs, Fingerprint fingerprint, IndexView view)
      throws IOException {
    return view.places(fingerprint).stream()
        .map(place -> place.frame().pack())
        .allMatch(pack -> packs.contains(pack) || view.isCondemned(pack));
  }

  /**
   * Whether nothing is lost at these roots or below, so that they need no {@link #walk}. It uses
   * several threads, which the walks of a store allow, and records nothing.
   */
  public boolean areIntact(List<Fingerprint> roots) throws IOException {
    return new ParallelWalk(objects, isLost, prefetch).isIntact(roots, Budget.threads());
  }

  /** Whether something is lost at a root or below. */
  public boolean walk(Fingerprint root) throws IOException {
    ArrayDeque<Level> levels = new ArrayDeque<>();
    enter(root, levels);
    while (!levels.isEmpty()) {
      Level level = levels.getFirst();
      if (!level.references.hasNext()) {
        levels.pop();
        Level above = levels.peek();
        if (above != null && affected.contains(level.fingerprint)) {
          affected.add(above.fingerprint);
        }
        continue;
      }
      Fingerprint next = level.references.next();
      if (!enter(next, levels) && affected.contains(next)) {
        affected.add(level.fingerprint);
      }
    }
    return affected.contains(root);
  }

  /** Whether an already visited chunk or object is lost, or references lost data. */
  public boolean isAffected(Fingerprint fingerprint) {
    return affected.contains(fingerprint) || lostChunks.contains(fingerprint);
  }

  /** The lost chunks and objects at or below an object that has been walked. */
  public Set<Fingerprint> lostBelow(Fingerprint root) throws IOException {
    Set<Fingerprint> found = new HashSet<>();
    Set<Fingerprint> seen = new HashSet<>();
    ArrayDeque<Fingerprint> todo = new ArrayDeque<>(List.of(root));
    while (!todo.isEmpty()) {
      Fingerprint next = todo.pop();
      if (!isAffected(next) || !seen.add(next)) {
        continue;
      }
      if (lostObjects.contains(next)) {
        found.add(next);
      }
      StoredObject object = objects.find(next);
      if (object != null) {
        object.objectRefs().forEach(todo::push);
        object.chunkRefs().stream().filter(lostChunks::contains).forEach(found::add);
      }
    }
    return found;
  }

  /** The visited objects that are unreadable. */
  public Set<Fingerprint> lostObjects() {
    return Collections.unmodifiableSet(lostObjects);
  }

  /** The visited chunks that are unreadable. */
  public Set<Fingerprint> lostChunks() {
    return Collections.unmodifiableSet(lostChunks);
  }

  /** Visits an object unless it was visited. */
  private boolean enter(Fingerprint fingerprint, ArrayDeque<Level> levels) throws IOException {
    if (!visited.add(fingerprint)) {
      return false;
    }
    StoredObject object = objects.find(fingerprint);
    if (object == null || isLost.test(fingerprint)) {
      lostObjects.add(fingerprint);
      affected.add(fingerprint);
    }
    if (object == null) {
      return false;
    }
    for (Fingerprint chunk : object.chunkRefs()) {
      if (lostChunks.contains(chunk) || isLost.test(chunk)) {
        lostChunks.add(chunk);
        affected.add(fingerprint);
      }
    }
    if (levels.size() > StoredObject.MAX_DEPTH) {
      throw new InvalidObjectException("references are nested deeper than " + levels.size());
    }
    levels.push(new Level(fingerprint, object.objectRefs().iterator()));
    return true;
  }

  private static @Nullable StoredObject read(Fingerprint object, ChunkReader reader)
      throws IOException {
    try {
      return reader.readObject(object);
    } catch (StoreException e) {
      requireIndex(e);
      return null;
    }
  }

  private static boolean isAvailable(Fingerprint fingerprint, Store store) throws IOException {
    try {
      Place place = store.reader().locate(fingerprint);
      IndexView view = store.parts().index().view();
      return place != null && !view.isCondemned(place.frame().pack());
    } catch (StoreException e) {
      requireIndex(e);
      return false;
    }
  }

  private static void requireIndex(StoreException e) throws StoreException {
    if (Index.isDamaged(e)) {
      throw e;
    }
  }
}
