package io.intarsia.store.verify;

import io.intarsia.bytes.Budget;
import io.intarsia.store.FrameId;
import io.intarsia.store.PackId;
import io.intarsia.store.Place;
import io.intarsia.store.Progress;
import io.intarsia.store.Store;
import io.intarsia.store.StoreParts;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintSet;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.MissingChunkException;
import io.intarsia.store.object.StoredObject;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.read.IndexPlaces;
import io.intarsia.store.read.PackReader;
import io.intarsia.store.read.StoreReader;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Reads everything that one root needs, bypassing caches, and checks its fingerprints. */
public final class RootCheck {
  /** Chunks that are sorted by frame together; about 15 MB of memory. */
  private static final int WINDOW_CHUNKS = 1 << 16;

  private final Set<PackId> suspects = ConcurrentHashMap.newKeySet();
  private final Map<FrameId, Map<Fingerprint, Place>> window = new TreeMap<>();
  private volatile @Nullable IOException failure;
  private long pieces;
  private double storedBytes;

  private RootCheck() {}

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
  public static Findings run(Store store, Fingerprint root, long dataBytes, Progress progress)
      throws IOException {
    RootCheck check = new RootCheck();
    StoreParts parts = store.parts();
    BlobStore blobs = parts.keys().blobs(store.location().originals());
    IndexPlaces places = new IndexPlaces(parts.index(), blobs);
    try (PackReader packs = new PackReader(blobs, parts.codec(), places, check.suspects::add);
        CheckQueue queue = new CheckQueue(Budget.threads(), 0)) {
      StoreReader reader = new StoreReader(places, packs, parts.keys().fingerprints());
      FingerprintSet visited = new FingerprintSet();
      ArrayDeque<Fingerprint> todo = new ArrayDeque<>(List.of(root));
      long done = 0;
      while (!todo.isEmpty()) {
        long end = check.pieces + WINDOW_CHUNKS;
        while (!todo.isEmpty() && check.pieces < end) {
          check.visit(reader, todo.pop()).stream().filter(visited::add).forEach(todo::push);
        }
        reader.expectFrames(check.window.keySet());
        for (var frame : check.window.entrySet()) {
          FrameId id = frame.getKey();
          Map<Fingerprint, Place> chunks = frame.getValue();
          queue.submit(() -> check.read(reader, id, chunks));
          done += chunks.values().stream().mapToLong(Place::length).sum();
          progress.reached(Math.min(done, dataBytes), dataBytes);
        }
        check.window.clear();
      }
      queue.await();
    }
    return new Findings(check.pieces, (long) check.storedBytes, check.suspects, check.failure);
  }

  /** Checks an object, adds its chunks to the window, and returns the objects below it. */
  private List<Fingerprint> visit(StoreReader reader, Fingerprint fingerprint) throws IOException {
    try {
      StoredObject object = reader.readObject(fingerprint);
      count(reader.require(fingerprint));
      for (Fingerprint chunk : object.chunkRefs()) {
        Place place = reader.require(chunk);
        if (window.computeIfAbsent(place.frame(), _ -> new HashMap<>()).put(chunk, place) == null) {
          count(place);
        }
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

  private FrameId read(StoreReader reader, FrameId frame, Map<Fingerprint, Place> chunks)
      throws IOException {
    try {
      byte[] plain = reader.readFrame(frame);
      for (Map.Entry<Fingerprint, Place> chunk : chunks.entrySet()) {
        Place at = chunk.getValue();
        if (!reader
            .fingerprints()
            .ofChunk(plain, at.offset(), at.length())
            .equals(chunk.getKey())) {
          throw new DamagedException(
              PackLayout.key(frame.pack()), "data does not match its fingerprint");
        }
      }
    } catch (DamagedException e) {
      suspects.add(frame.pack());
      readOtherCopies(reader, frame, chunks.keySet(), e);
    }
    return frame;
  }

  private void readOtherCopies(
      StoreReader reader, FrameId frame, Set<Fingerprint> chunks, DamagedException damage)
      throws IOException {
    try {
      for (Fingerprint chunk : chunks) {
        reader.readOtherCopy(chunk, frame, damage);
      }
    } catch (DamagedException e) {
      failure = damage;
    }
  }
}
