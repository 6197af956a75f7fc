package io.intarsia.store.verify;

import io.intarsia.bytes.work.Budget;
import io.intarsia.bytes.work.WorkerPool;
import io.intarsia.store.PackId;
import io.intarsia.store.Place;
import io.intarsia.store.Store;
import io.intarsia.store.StoreParts;
import io.intarsia.store.StoreProgress;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintSet;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.MissingChunkException;
import io.intarsia.store.object.StoredObject;
import io.intarsia.store.read.FrameWindow;
import io.intarsia.store.read.FrameWork;
import io.intarsia.store.read.IndexPlaces;
import io.intarsia.store.read.PackReader;
import io.intarsia.store.read.StoreReader;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/** Reads everything that one root needs, bypassing caches, and checks its fingerprints. */
public final class RootCheck implements FrameWindow.Output {
  /** Chunks that are sorted by frame together; about 15 MB of memory. */
  private static final int WINDOW_CHUNKS = 1 << 16;

  /** About 10 MB. Further small files may be read twice. */
  private static final int MAX_SEEN_CHUNKS = Budget.scaled(1 << 18);

  /** A small file is referenced by the block map and, in a later window, by its directory. */
  private final FingerprintSet seenChunks = new FingerprintSet();

  private final Set<PackId> suspects = ConcurrentHashMap.newKeySet();
  private final Set<Fingerprint> inWindow = new HashSet<>();
  private final FrameWindow window;
  private volatile @Nullable IOException failure;
  private long pieces;
  private long checkedBytes;
  private double storedBytes;

  private RootCheck(long dataBytes, StoreProgress progress) {
    this.window = new FrameWindow(this, true, bytes -> advance(bytes, dataBytes, progress));
  }

  /**
   * What was found.
   *
   * @param pieces the chunks and objects that were checked
   * @param storedBytes their estimated size in the packs
   * @param suspects the packs in which a read failed, even if parity made up for it
   * @param failure why some of the data cannot be read, or null
   */
  public record Findings(
      long pieces, long storedBytes, Set<PackId> suspects, @Nullable IOException failure) {}

  /** Reports the bytes of chunks to {@code progress}, out of an estimated {@code dataBytes}. */
  public static Findings run(Store store, Fingerprint root, long dataBytes, StoreProgress progress)
      throws IOException {
    RootCheck check = new RootCheck(dataBytes, progress);
    StoreParts parts = store.parts();
    BlobStore blobs = parts.keys().blobs(store.location().originals());
    IndexPlaces places = new IndexPlaces(parts.index(), blobs);
    try (PackReader packs = new PackReader(blobs, parts.codec(), places, check.suspects::add);
        ExecutorService threads = WorkerPool.ofOperation("verify", Budget.OPERATION_BYTES);
        Closeable _ = check.window::cancel) {
      StoreReader reader = new StoreReader(places, packs, parts.keys().fingerprints());
      FingerprintSet visited = new FingerprintSet();
      ArrayDeque<Fingerprint> todo = new ArrayDeque<>(List.of(root));

      while (!todo.isEmpty()) {
        long end = check.pieces + WINDOW_CHUNKS;
        while (!todo.isEmpty() && check.pieces < end) {
          check.visit(reader, todo.pop()).stream().filter(visited::add).forEach(todo::push);
        }
        check.window.start(reader, threads);
        check.inWindow.clear();
      }
      check.window.await();
    }
    return new Findings(check.pieces, (long) check.storedBytes, check.suspects, check.failure);
  }

  private synchronized void advance(long bytes, long dataBytes, StoreProgress progress) {
    checkedBytes += bytes;
    progress.reached(Math.min(checkedBytes, dataBytes), dataBytes);
  }

  /** Checks an object, adds its chunks to the window, and returns the objects below it. */
  private List<Fingerprint> visit(StoreReader reader, Fingerprint fingerprint) throws IOException {
    try {
      StoredObject object = reader.readObject(fingerprint);
      count(reader.require(fingerprint));
      for (Fingerprint chunk : object.chunkRefs()) {
        if (seenChunks.contains(chunk) || !inWindow.add(chunk)) {
          continue;
        }
        Place place = reader.require(chunk);
        boolean isAlone = place.length() == place.frame().plainLength();
        if (!isAlone && seenChunks.size() < MAX_SEEN_CHUNKS) {
          seenChunks.add(chunk);
        }
        int length = place.length();
        window.add(place.frame(), new FrameWork.Piece(0, chunk, place.offset(), length, 0, length));
        count(place);
      }
      return object.objectRefs();
    } catch (DamagedException | MissingChunkException e) {
      failure = e;
      return List.of();
    }
  }

  private void count(Place place) {
    pieces++;
    storedBytes += place.storedLength();
  }

  @Override
  public void write(long position, byte[] bytes, int offset, int length) {}

  @Override
  public void lost(DamagedException damage) {
    failure = damage;
  }
}
