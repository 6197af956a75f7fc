package io.intarsia.store.repair;

import io.intarsia.store.PackId;
import io.intarsia.store.Place;
import io.intarsia.store.Store;
import io.intarsia.store.StoreParts;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.frame.Anchor;
import io.intarsia.store.index.IndexLayout;
import io.intarsia.store.index.IndexView;
import io.intarsia.store.index.PendingIndex;
import io.intarsia.store.index.SegmentPack;
import io.intarsia.store.insert.Pipeline;
import io.intarsia.store.object.StoredObject;
import io.intarsia.store.pack.PackFrame;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.session.Condemned;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.verify.LossWalk;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Copies the intact data of damaged packs into new packs and condemns the old ones. It blocks gc;
 * check-ins continue but ignore the damaged packs. Not thread-safe. See
 * docs/internals/formats/session.md.
 */
public final class Restoration implements AutoCloseable {
  private final StoreParts parts;
  private final Store store;
  private final Set<PackId> damaged;
  private final Coordination.Held gcLock;
  private final PendingIndex pending = new PendingIndex();
  private final Pipeline pipeline;
  private final Map<Fingerprint, Lost> lost = new HashMap<>();
  private final Salvage salvage;
  private IndexView view;
  private long foundObjects;
  private boolean finished;

  /** The length in bytes and the {@link Anchor}, if any, of a lost chunk. */
  public record Lost(int length, long anchor) {}

  /** Another source of objects that this store lacks. */
  public interface Elsewhere {
    /** An object; null if it is not there, or damaged there too. */
    @Nullable StoredObject find(Fingerprint fingerprint) throws IOException;
  }

  private Restoration(Store store, Set<PackId> damaged, Coordination.Held gcLock)
      throws IOException {
    this.store = store;
    this.parts = store.parts();
    this.damaged = Set.copyOf(damaged);
    this.gcLock = gcLock;
    this.pipeline = parts.pipeline(store.settings(), parts.workers().compressors(), pending);
    this.view = parts.index().refresh();
    this.salvage = new Salvage(parts, this);
  }

  /** Waits for a running gc, then retires the damaged packs. The store must be writable. */
  public static Restoration begin(Store store, Set<PackId> damaged) throws IOException {
    store.requireWritable();
    store.publishOrphans();
    Coordination.Held lock = store.parts().coordination().lock(Coordination.Lock.GC);
    Restoration restoration = null;
    try {
      restoration = new Restoration(store, damaged, lock);
      restoration.retire();
      return restoration;
    } catch (IOException | RuntimeException | Error e) {
      if (restoration != null) {
        restoration.close();
      } else {
        lock.close();
      }
      throw e;
    }
  }

  private void retire() throws IOException {
    try (var _ = parts.coordination().lock(Coordination.Lock.COMMIT)) {
      Condemned.read(parts.blobs()).retire(damaged, parts.blobs());
    }
    view = parts.index().refresh();
  }

  /** Copies what is intact in the damaged packs and nowhere else. */
  public void salvage() throws IOException {
    for (PackId pack : damaged) {
      salvage.salvage(pack);
    }
    salvageDependents();
  }

  /** The bases that these lost chunks need, including readable ones that are deltas themselves. */
  public Set<Fingerprint> missingBases(Set<Fingerprint> lostChunks) {
    return salvage.missingBases(lostChunks);
  }

  /** Copies the chunks that have become readable now that their bases are restored. */
  public void salvageDependents() throws IOException {
    publish();
    salvage.putBases();
    publish();
    salvage.salvageDependents();
    publish();
  }

  /** Whether an intact copy is stored or was put here. */
  public boolean has(Fingerprint fingerprint) {
    return has(fingerprint, _ -> true);
  }

  /** Whether an intact copy that needs no other chunks is stored or was put here. */
  boolean hasStandalone(Fingerprint fingerprint) {
    return has(fingerprint, place -> place.frame().codec() != PackLayout.PREFIXED);
  }

  /** Whether a copy can replace one in a pack of this kind, whose chunks may serve as bases. */
  boolean hasReplacement(byte kind, Fingerprint fingerprint) {
    return kind == PackLayout.CHUNKS ? hasStandalone(fingerprint) : has(fingerprint);
  }

  private boolean has(Fingerprint fingerprint, Predicate<Place> test) {
    if (pending.contains(fingerprint)) {
      return true;
    }
    for (Place place : view.places(fingerprint)) {
      PackId pack = place.frame().pack();
      if (!damaged.contains(pack) && !view.isCondemned(pack) && test.test(place)) {
        return true;
      }
    }
    return false;
  }

  /** What is known of a lost chunk or object; null if nothing is. */
  public @Nullable Lost lost(Fingerprint fingerprint) {
    Lost known = lost.get(fingerprint);
    if (known != null) {
      return known;
    }
    for (Place place : view.places(fingerprint)) {
      return new Lost(place.length(), Anchor.NONE);
    }
    return null;
  }

  void noteLost(Fingerprint fingerprint, int length, long anchor) {
    lost.put(fingerprint, new Lost(length, anchor));
  }

  /** Returns a walk that restores the objects that it finds elsewhere. */
  public LossWalk walk(Elsewhere elsewhere) {
    return new LossWalk(object -> findObject(object, elsewhere), fingerprint -> !has(fingerprint));
  }

  private @Nullable StoredObject findObject(Fingerprint fingerprint, Elsewhere elsewhere)
      throws IOException {
    if (has(fingerprint)) {
      try {
        return store.reader().readObject(fingerprint);
      } catch (StoreException e) {
        return null; // damaged since it was verified
      }
    }
    StoredObject found = elsewhere.find(fingerprint);
    if (found != null) {
      putObject(fingerprint, found.encode());
      foundObjects++;
    }
    return found;
  }

  public long foundObjects() {
    return foundObjects;
  }

  /** Puts an object unless it is there. */
  void putObject(Fingerprint fingerprint, byte[] encoded) throws IOException {
    if (!has(fingerprint)) {
      publishIfFull();
      pipeline.addObject(fingerprint, encoded);
    }
  }

  /** Puts a chunk unless a self-contained copy exists. The fingerprint is not verified. */
  public void putChunk(Fingerprint fingerprint, byte[] bytes, int offset, int length)
      throws IOException {
    if (!hasStandalone(fingerprint)) {
      publishIfFull();
      pipeline.addChunk(fingerprint, bytes, offset, length, null, Pipeline.Framing.SHARED);
    }
  }

  /** Stores a self-contained copy of a delta-compressed chunk, if it is readable. */
  void putReadable(Fingerprint fingerprint) throws IOException {
    byte[] bytes;
    try {
      bytes = store.reader().readChunk(fingerprint);
    } catch (StoreException e) {
      return;
    }
    putChunk(fingerprint, bytes, 0, bytes.length);
  }

  /**
   * Copies a frame whose bases are lost. It is retired before publication, so that check-ins do not
   * deduplicate against it.
   */
  void keepFrame(PackFrame frame, byte[] stored) throws IOException {
    publishIfFull();
    pipeline.addFrame(frame, stored);
  }

  private void publishIfFull() throws IOException {
    if (pending.size() >= PendingIndex.CHECKPOINT) {
      publish();
    }
  }

  /** Makes the data put so far durable and indexed. */
  public void publish() throws IOException {
    pipeline.seal();
    try (var _ = parts.coordination().lock(Coordination.Lock.COMMIT)) {
      writePending();
    }
  }

  private void writePending() throws IOException {
    if (pending.size() > 0) {
      Map<PackId, Byte> changes = new HashMap<>();
      for (SegmentPack pack : pending.packs()) {
        if (pack.kind() == PackLayout.DEPENDENT) {
          changes.put(pack.id(), Condemned.RETIRED);
        }
      }
      Condemned.read(parts.blobs()).change(changes, parts.blobs());
      pending.write(parts.blobs(), parts.segmentNames().next(), true);
    }
    view = parts.index().refresh();
    pending.clear();
  }

  /**
   * Publishes and condemns the damaged packs. Also retires packs that reference lost data, so that
   * check-ins do not use them.
   *
   * @param complete whether the existing versions have all their data
   */
  public void finish(boolean complete) throws IOException {
    finish(complete, Set.of());
  }

  /** Unless {@code complete}, the {@code absent} packs stay retired: their files may come back. */
  public void finish(boolean complete, Set<PackId> absent) throws IOException {
    if (!complete) {
      publish();
      salvage.keepDependents();
    }
    pipeline.seal();
    finished = true;
    try (var _ = parts.coordination().lock(Coordination.Lock.COMMIT)) {
      writePending();
      Map<PackId, Byte> changes = new HashMap<>();
      damaged.forEach(pack -> changes.put(pack, Condemned.CONDEMNED));
      Condemned now = Condemned.read(parts.blobs());
      if (!complete || !damaged.isEmpty()) { // a removed version may need what was lost
        IndexView then = view.with(now.next(changes));
        for (PackId pack : new ClosureCheck(parts.blobs(), then).incomplete()) {
          if (then.isLive(pack)) {
            changes.put(pack, Condemned.RETIRED);
          }
        }
      }
      if (!complete) {
        changes.keySet().removeIf(pack -> damaged.contains(pack) && absent.contains(pack));
      }
      // the intact copies may be in an unsynced segment
      parts.blobs().sync(IndexLayout.PREFIX);
      now.change(changes, parts.blobs());
    }
    view = parts.index().refresh();
  }

  /** Discards unpublished data. */
  @Override
  public void close() throws IOException {
    try (gcLock) {
      if (!finished) {
        pipeline.abandon();
      }
    }
  }
}
