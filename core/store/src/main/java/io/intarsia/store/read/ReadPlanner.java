package io.intarsia.store.read;

import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Futures;
import io.intarsia.store.FrameId;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.pack.PackLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a batch of frames and their delta bases in pack order. Neighbors share a request. The
 * data goes to the kernel's page cache, or to the download cache of a mirror or cluster, where it
 * can then be read in any order. Thread-safe.
 */
final class ReadPlanner {
  /** Two such requests keep a disk busy. More would delay its other users. */
  private static final int REQUEST_BYTES = 4 << 20;

  /** An encrypted pack is read in units of this size anyway. */
  private static final int MAX_GAP_BYTES = 16 << 10;

  /** Reading such a pack whole costs less than returning to it for the next batch. */
  private static final int SMALL_PACK_BYTES = 1 << 20;

  /** Seeking to fewer frames takes less time than a process's first native call. */
  private static final int MIN_LOCAL_FRAMES = 4;

  /** As many remote packs are read at once as the reader keeps open. */
  private static final int MAX_PACKS = 128;

  private final PackReader packs;
  private final BaseReader bases;
  private final Semaphore baseReaders = new Semaphore(16);

  ReadPlanner(PackReader packs, BaseReader bases) {
    this.packs = packs;
    this.bases = bases;
  }

  static boolean isDelta(FrameId frame) {
    return frame.codec() == PackLayout.PREFIXED;
  }

  /**
   * Waits for the data, except a local disk's last requests. Stops once {@code proceed} is false.
   */
  void fetch(Set<FrameId> frames, boolean isTrace, BooleanSupplier proceed) throws IOException {
    if (frames.isEmpty()) {
      return;
    }
    if (packs.isRemote() || packs.blob(Collections.min(frames).pack()).isRemote()) {
      // opening a pack takes requests too
      Futures.forEach(byPack(frames), MAX_PACKS, ofPack -> download(ofPack, isTrace, proceed));
    } else if (frames.size() >= MIN_LOCAL_FRAMES) {
      new Sweep(proceed).run(frames);
    }
  }

  private void download(List<FrameId> sorted, boolean isTrace, BooleanSupplier proceed)
      throws IOException {
    if (!proceed.getAsBoolean()) {
      return;
    }
    Blob pack = packs.blob(sorted.getFirst().pack());
    if (isTrace) {
      pack.willNeedOnly(ranges(sorted));
    } else {
      pack.willNeed(ranges(sorted));
    }
    pack.awaitDownloads();
    if (proceed.getAsBoolean()) {
      fetch(basesOf(sorted), isTrace, proceed);
    }
  }

  /** The requests of one batch to a local disk. */
  private final class Sweep {
    private final BooleanSupplier proceed;
    private @Nullable FrameId inFlight;
    private long bytes;

    Sweep(BooleanSupplier proceed) {
      this.proceed = proceed;
    }

    /** Deltas name their bases, so their packs come first. */
    void run(Set<FrameId> frames) throws IOException {
      List<List<FrameId>> withDeltas = new ArrayList<>();
      Set<FrameId> rest = new HashSet<>();
      for (List<FrameId> ofPack : byPack(frames)) {
        if (ofPack.stream().anyMatch(ReadPlanner::isDelta)) {
          withDeltas.add(ofPack);
          request(ofPack);
        } else {
          rest.addAll(ofPack);
        }
      }
      for (List<FrameId> ofPack : withDeltas) {
        if (!proceed.getAsBoolean()) {
          return;
        }
        rest.addAll(basesOf(ofPack));
      }
      byPack(rest).forEach(this::request);
    }

    private void request(List<FrameId> sorted) {
      try {
        for (int end = 0; end < sorted.size() && proceed.getAsBoolean(); ) {
          int start = end;
          while (end < sorted.size() && bytes < REQUEST_BYTES) {
            bytes += sorted.get(end++).storedLength();
          }
          boolean isFull = bytes >= REQUEST_BYTES;
          bytes = isFull ? 0 : bytes;
          Blob pack = packs.blob(sorted.getFirst().pack());
          long size = pack.size();
          pack.willNeed(
              size <= SMALL_PACK_BYTES
                  ? RangeList.of(0, size)
                  : ranges(sorted.subList(start, end)));
          if (isFull) {
            awaitPrevious(sorted.get(end - 1));
          }
        }
      } catch (IOException e) {
        DebugLog.ignored("cannot read a pack ahead", e);
      }
    }

    private void awaitPrevious(FrameId lastRequested) throws IOException {
      FrameId previous = inFlight;
      inFlight = lastRequested;
      if (previous != null) {
        packs.blob(previous.pack()).read(previous.offset(), new byte[1], 0, 1);
      }
    }
  }

  private static List<List<FrameId>> byPack(Set<FrameId> frames) {
    List<List<FrameId>> groups = new ArrayList<>();
    for (FrameId frame : new TreeSet<>(frames)) {
      if (groups.isEmpty() || !groups.getLast().getFirst().pack().equals(frame.pack())) {
        groups.add(new ArrayList<>());
      }
      groups.getLast().add(frame);
    }
    return groups;
  }

  private static RangeList ranges(List<FrameId> sorted) {
    RangeList ranges = new RangeList();
    long end = sorted.getFirst().offset();
    for (FrameId frame : sorted) {
      long start = frame.offset() - end > MAX_GAP_BYTES ? frame.offset() : end;
      end = Math.max(end, frame.offset() + frame.storedLength());
      ranges.add(start, end);
    }
    return ranges;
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
    } finally {
      baseReaders.release();
    }
    return found;
  }
}
