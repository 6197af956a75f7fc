package io.intarsia.store.read;

import io.intarsia.bytes.DebugLog;
import io.intarsia.store.FrameId;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.pack.PackLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/**
 * Downloads a known sequence of frames, and their delta bases, a fixed distance ahead of their
 * reader. Neighboring frames share a request. Thread-safe.
 */
final class FramePrefetch {
  private static final int BATCH_BYTES = 8 << 20;
  private static final int BATCHES_AHEAD = 8;

  /** An encrypted pack is read in units of this size anyway. */
  private static final int MAX_GAP_BYTES = 16 << 10;

  private final PackReader packs;
  private final BaseReader bases;
  private final List<List<FrameId>> batches = new ArrayList<>();
  private final Map<FrameId, Integer> batchStarts = new HashMap<>();
  private final Semaphore baseReaders = new Semaphore(16);
  private int started;

  FramePrefetch(PackReader packs, BaseReader bases, Collection<FrameId> frames) {
    this.packs = packs;
    this.bases = bases;
    long bytes = BATCH_BYTES;
    for (FrameId frame : frames) {
      if (bytes >= BATCH_BYTES) {
        batchStarts.put(frame, batches.size());
        batches.add(new ArrayList<>());
        bytes = 0;
      }
      batches.getLast().add(frame);
      // A delta stands for bases of up to its plain size.
      bytes += isDelta(frame) ? frame.plainLength() : frame.storedLength();
    }
  }

  private static boolean isDelta(FrameId frame) {
    return frame.codec() == PackLayout.PREFIXED;
  }

  /** To be called before a frame of the sequence is read. */
  synchronized void reached(FrameId frame) {
    Integer batch = batchStarts.get(frame);
    while (batch != null && started < Math.min(batch + BATCHES_AHEAD, batches.size())) {
      start(batches.get(started++));
    }
  }

  /** Opening a pack takes requests too, so each gets a thread. */
  private void start(Collection<FrameId> frames) {
    for (List<FrameId> ofPack :
        frames.stream().sorted().collect(Collectors.groupingBy(FrameId::pack)).values()) {
      Thread.ofVirtual()
          .name("prefetch")
          .start(() -> {
            try {
              request(ofPack);
              start(basesOf(ofPack));
            } catch (IOException | UncheckedIOException e) {
              DebugLog.ignored("cannot prefetch a frame", e); // the reader meets the same error
            }
          });
    }
  }

  private void request(List<FrameId> sorted) throws IOException {
    Blob pack = packs.blob(sorted.getFirst().pack());
    long start = sorted.getFirst().offset();
    long end = start;
    for (FrameId frame : sorted) {
      if (frame.offset() - end > MAX_GAP_BYTES) {
        pack.prefetch(start, end - start);
        start = frame.offset();
      }
      end = frame.offset() + frame.storedLength();
    }
    pack.prefetch(start, end - start);
  }

  private Set<FrameId> basesOf(List<FrameId> frames) throws IOException {
    Set<FrameId> found = new HashSet<>();
    baseReaders.acquireUninterruptibly();
    try {
      for (FrameId frame : frames) {
        for (Fingerprint base : packs.bases(frame)) {
          found.add(bases.places(base).getFirst().frame());
        }
      }
      return found;
    } finally {
      baseReaders.release();
    }
  }
}
