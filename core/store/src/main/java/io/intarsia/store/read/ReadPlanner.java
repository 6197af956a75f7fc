package io.intarsia.store.read;

import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Budget;
import io.intarsia.store.FrameId;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.pack.PackLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a batch of frames and their delta bases in pack order. Neighbors share a request. The
 * data goes to the kernel's page cache, or to the host's cache of a mirror, where it can then be
 * read in any order. Errors are left to those reads. Thread-safe.
 */
public final class ReadPlanner {
  private static final long MIN_BATCH_BYTES = 8 << 20;
  private static final long MAX_BATCH_BYTES = 256 << 20;

  /** Two such requests keep a disk busy. More would delay its other users. */
  private static final int REQUEST_BYTES = 4 << 20;

  /** An encrypted pack is read in units of this size anyway. */
  private static final int MAX_GAP_BYTES = 16 << 10;

  /** Reading such a pack whole costs less than returning to it for the next batch. */
  private static final int SMALL_PACK_BYTES = 1 << 20;

  /** Seeking to fewer frames takes less time than a process's first native call. */
  private static final int MIN_LOCAL_FRAMES = 4;

  private final PackReader packs;
  private final BaseReader bases;
  private final boolean isRemote;
  private final Semaphore baseReaders = new Semaphore(16);

  ReadPlanner(PackReader packs, BaseReader bases, boolean isRemote) {
    this.packs = packs;
    this.bases = bases;
    this.isRemote = isRemote;
  }

  /** The size of a batch such that two of them stay in the page cache until they are read. */
  public static long batchBytes() {
    return Math.clamp(Budget.pageCache() / 4, MIN_BATCH_BYTES, MAX_BATCH_BYTES);
  }

  /** Estimates the bytes fetched for a frame. A delta stands for bases of about its plain size. */
  static int weight(FrameId frame) {
    return isDelta(frame) ? frame.plainLength() : frame.storedLength();
  }

  private static boolean isDelta(FrameId frame) {
    return frame.codec() == PackLayout.PREFIXED;
  }

  boolean isRemote() {
    return isRemote;
  }

  /** Waits for all but the last requests to a local disk. Stops once {@code proceed} is false. */
  void fetch(Set<FrameId> frames, BooleanSupplier proceed) {
    if (isRemote) {
      download(frames, proceed);
    } else if (frames.size() >= MIN_LOCAL_FRAMES) {
      new Sweep(proceed).run(frames);
    }
  }

  /** Opening a pack takes requests too, so each gets a thread. */
  private void download(Set<FrameId> frames, BooleanSupplier proceed) {
    for (List<FrameId> ofPack : byPack(frames)) {
      if (proceed.getAsBoolean()) {
        Thread.ofVirtual().name("prefetch").start(() -> downloadPack(ofPack));
      }
    }
  }

  private void downloadPack(List<FrameId> sorted) {
    try {
      Blob pack = packs.blob(sorted.getFirst().pack());
      ranges(sorted).visit(0, Long.MAX_VALUE, (from, to) -> pack.prefetch(from, to - from));
      download(basesOf(sorted), () -> true);
    } catch (IOException | UncheckedIOException e) {
      DebugLog.ignored("cannot prefetch a frame", e);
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
    void run(Set<FrameId> frames) {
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

  private Set<FrameId> basesOf(List<FrameId> frames) {
    Set<FrameId> found = new HashSet<>();
    baseReaders.acquireUninterruptibly();
    try {
      for (FrameId frame : frames) {
        for (Fingerprint base : packs.bases(frame)) {
          found.add(bases.places(base).getFirst().frame());
        }
      }
    } catch (IOException | UncheckedIOException e) {
      DebugLog.ignored("cannot locate a delta base", e);
    } finally {
      baseReaders.release();
    }
    return found;
  }
}
