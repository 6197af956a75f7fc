package io.intarsia.store.read;

import io.intarsia.bytes.DiskCopy;
import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.debug.WorkCounter;
import io.intarsia.bytes.work.Budget;
import io.intarsia.bytes.work.DiskServers;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.FrameId;
import io.intarsia.store.Place;
import io.intarsia.store.cache.FrameFiles;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.object.StoredObject;
import io.intarsia.store.pack.PackLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads through the index. Chunks that are damaged in one pack are taken from another pack that has
 * them too.
 */
public final class StoreReader implements ChunkReader {
  private static final long CACHE_BYTES = Budget.scaled(64 << 20);

  /** Large objects, such as the chunk lists of large files, are needed again for each range. */
  private static final int LARGE_OBJECT_BYTES = 8 << 10;

  private static final long OBJECT_CACHE_BYTES = 4L << 20;

  /** The heap that a decoded reference takes. */
  private static final long REFERENCE_BYTES = 56;

  private final RecentlyUsed<Located, StoredObject> largeObjects =
      new RecentlyUsed<>(OBJECT_CACHE_BYTES, StoreReader::weight);
  private final IndexPlaces places;
  private final PackReader packs;
  private final FrameCache.Source source;
  private final FrameCache cache;
  private final Fingerprints fingerprints;

  public StoreReader(IndexPlaces places, PackReader packs, Fingerprints fingerprints) {
    this(
        places,
        new FrameCache.Source(packs, null, new DiskServers()),
        fingerprints,
        new FrameCache(CACHE_BYTES));
  }

  private StoreReader(
      IndexPlaces places, FrameCache.Source source, Fingerprints fingerprints, FrameCache cache) {
    this.fingerprints = fingerprints;
    this.places = places;
    this.packs = source.packs();
    this.source = source;
    this.cache = cache;
  }

  /** A reader of the same store that takes places from the tables of contents of packs. */
  public StoreReader withTables() {
    return new StoreReader(places.withTables(), source, fingerprints, cache);
  }

  /** A reader of the same store that uses a shared cache, and through it the read cache. */
  public StoreReader with(FrameCache shared, FrameFiles files, DiskServers servers) {
    return new StoreReader(
        places, new FrameCache.Source(packs, files, servers), fingerprints, shared);
  }

  @Override
  public Fingerprints fingerprints() {
    return fingerprints;
  }

  @Override
  public @Nullable Place locate(Fingerprint fingerprint) throws IOException {
    return places.locate(fingerprint);
  }

  @Override
  public boolean isRemote() {
    return packs.isRemote();
  }

  @Override
  public void fetch(Set<FrameId> frames, boolean isTrace, BooleanSupplier proceed)
      throws IOException {
    DiskCopy copy = DiskCopy.current();
    Set<FrameId> uncached = new HashSet<>(frames);
    uncached.removeIf(frame -> cache.hasFile(frame, source));
    BooleanSupplier afterOthers =
        () -> {
          cache.giveWay(copy);
          return proceed.getAsBoolean();
        };
    packs.planner().fetch(uncached, isTrace, afterOthers);
  }

  @Override
  public int readFrame(FrameId frame, byte[] into) throws IOException {

    return packs.read(frame, into);
  }

  @Override
  public byte[] readOtherCopy(Fingerprint chunk, FrameId failed, DamagedException failure)
      throws IOException {
    byte[] bytes = extract(findIntactCopy(chunk, failed, failure));
    if (!fingerprints.ofChunk(bytes, 0, bytes.length).equals(chunk)) {
      throw failure;
    }
    return bytes;
  }

  @Override
  public byte[] readChunk(Fingerprint fingerprint) throws IOException {
    Place place = require(fingerprint);
    WorkCounter.CHUNK_BYTES.add(place.length());
    return read(fingerprint, place);
  }

  private byte[] read(Fingerprint fingerprint, Place place) throws IOException {
    try {
      return extract(place);
    } catch (DamagedException e) {
      DebugLog.retry("a frame is damaged", e);
      return extract(findIntactCopy(fingerprint, place.frame(), e));
    }
  }

  @Override
  public void readChunk(Fingerprint fingerprint, int from, byte[] into, int offset, int length)
      throws IOException {
    readChunk(fingerprint, from, ByteBuffer.wrap(into, offset, length));
  }

  @Override
  public void readChunk(Fingerprint fingerprint, int from, ByteBuffer into) throws IOException {
    Place place = require(fingerprint);
    Objects.checkFromIndexSize(from, into.remaining(), place.length());
    WorkCounter.CHUNK_BYTES.add(into.remaining());
    try {
      cache.read(place.frame(), source, place.offset() + from, into, DiskCopy.current());
    } catch (DamagedException e) {
      DebugLog.retry("a frame is damaged", e);
      place = findIntactCopy(fingerprint, place.frame(), e);
      cache.read(place.frame(), source, place.offset() + from, into, DiskCopy.current());
    }
  }

  @Override
  public void decode(Fingerprint fingerprint) throws IOException {
    Place place = locate(fingerprint);
    if (place != null) {
      cache.decode(place.frame(), source, DiskCopy.current());
    }
  }

  @Override
  public boolean decodeToReadCache(Fingerprint fingerprint) throws IOException {
    return cache.decodeToReadCache(require(fingerprint).frame(), source);
  }

  @Override
  public StoredObject readObject(Fingerprint fingerprint) throws IOException {
    Place place = require(fingerprint);
    return place.length() < LARGE_OBJECT_BYTES
        ? decode(fingerprint, place)
        : largeObjects.get(new Located(fingerprint, place), () -> decode(fingerprint, place));
  }

  /** An object that was moved or repaired is decoded again. */
  private record Located(Fingerprint fingerprint, Place place) {}

  private static long weight(StoredObject object) {
    return object.body().length
        + REFERENCE_BYTES * (object.objectRefs().size() + object.chunkRefs().size());
  }

  private StoredObject decode(Fingerprint fingerprint, Place place) throws IOException {
    byte[] encoded = read(fingerprint, place);
    try {
      StoredObject object = StoredObject.decode(encoded);
      if (fingerprints.ofObject(encoded, 0, object.identityLength(encoded)).equals(fingerprint)) {
        return object;
      }
      throw damaged(fingerprint, "an object does not match its fingerprint");
    } catch (InvalidObjectException e) {
      throw damaged(fingerprint, e.getMessage());
    }
  }

  @Override
  public void reportDamage(FrameId frame) {
    packs.suspect(frame.pack());
  }

  private byte[] extract(Place place) throws IOException {
    byte[] bytes = new byte[place.length()];
    cache.read(place.frame(), source, place.offset(), ByteBuffer.wrap(bytes), null);
    return bytes;
  }

  /** Finds an intact copy other than {@code damaged}. */
  private Place findIntactCopy(Fingerprint fingerprint, FrameId damaged, DamagedException problem)
      throws IOException {
    Place moved = places.movedFrom(damaged.pack(), fingerprint);
    if (moved != null && isIntact(moved, problem)) {
      return moved;
    }
    for (Place other : places.placesNow(fingerprint)) {
      if (!other.frame().equals(damaged) && isIntact(other, problem)) {
        return other;
      }
    }
    DamagedException named =
        new DamagedException(problem.file(), problem.what(), problem.frameOffset(), fingerprint);
    named.initCause(problem);
    throw named;
  }

  private boolean isIntact(Place place, DamagedException problem) throws IOException {
    try {
      extract(place);
      return true;
    } catch (DamagedException e) {
      problem.addSuppressed(e);
      return false;
    }
  }

  private DamagedException damaged(Fingerprint fingerprint, @Nullable String what)
      throws IOException {
    Place place = require(fingerprint);
    reportDamage(place.frame());
    return new DamagedException(
        PackLayout.key(place.frame().pack()),
        String.valueOf(what),
        place.frame().offset(),
        fingerprint);
  }
}
