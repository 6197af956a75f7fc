package io.intarsia.store;

import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.frame.FrameCodec;
import io.intarsia.store.index.Index;
import io.intarsia.store.index.PendingIndex;
import io.intarsia.store.index.SegmentNames;
import io.intarsia.store.insert.Pipeline;
import io.intarsia.store.insert.Prefixes;
import io.intarsia.store.insert.Workers;
import io.intarsia.store.read.PackReader;
import io.intarsia.store.session.Coordination;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The parts of an open store, for its maintenance.
 *
 * @param sessionId of this store's session; 0 if it has none
 * @param workers what runs beside the caller
 * @param packNumbers the number of the next pack that this session writes
 */
public record StoreParts(
    BlobStore blobs,
    Coordination coordination,
    long sessionId,
    Index index,
    SegmentNames segmentNames,
    AtomicInteger packNumbers,
    FrameCodec codec,
    PackReader packs,
    Reserve reserve,
    Workers workers,
    StoreKeys keys) {
  /** How this store names chunks and objects. */
  public Fingerprints fingerprints() {
    return keys.fingerprints();
  }

  /**
   * Writes packs of this session.
   *
   * @param compressors what frames are compressed on
   * @param pending learns what was written
   */
  public Pipeline pipeline(StoreSettings settings, Executor compressors, PendingIndex pending) {
    return pipeline(settings, packs::prefix, compressors, pending);
  }

  /** The same, which has its own way of reading what frames are compressed after. */
  public Pipeline pipeline(
      StoreSettings settings, Prefixes prefixes, Executor compressors, PendingIndex pending) {
    return new Pipeline(
        blobs,
        this::nextPackId,
        settings,
        codec,
        fingerprints(),
        prefixes,
        compressors,
        workers.sealers(),
        pending);
  }

  /** The name of a new pack. */
  public PackId nextPackId() {
    return new PackId(sessionId, packNumbers.getAndIncrement());
  }
}
