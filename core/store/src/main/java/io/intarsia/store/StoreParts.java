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

/** The parts of an open store, for maintenance; {@code sessionId} is 0 without a session. */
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
  public Fingerprints fingerprints() {
    return keys.fingerprints();
  }

  /** Returns a pipeline that writes packs of this session and adds them to {@code pending}. */
  public Pipeline pipeline(StoreSettings settings, Executor compressors, PendingIndex pending) {
    return pipeline(settings, packs::prefix, compressors, pending);
  }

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

  public PackId nextPackId() {
    return new PackId(sessionId, packNumbers.getAndIncrement());
  }
}
