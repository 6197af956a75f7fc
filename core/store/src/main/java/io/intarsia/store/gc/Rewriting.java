package io.intarsia.store.gc;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Budget;
import io.intarsia.store.FrameId;
import io.intarsia.store.PackId;
import io.intarsia.store.Place;
import io.intarsia.store.Store;
import io.intarsia.store.StoreParts;
import io.intarsia.store.StoreProgress;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintSet;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreFullException;
import io.intarsia.store.frame.Anchor;
import io.intarsia.store.index.PendingIndex;
import io.intarsia.store.pack.PackFile;
import io.intarsia.store.pack.PackFrame;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.read.IndexPlaces;
import io.intarsia.store.read.PackReader;
import io.intarsia.store.read.StoreReader;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Moves live data from retired packs into new ones. Each round of about one pack is published
 * before the next, which preserves progress and needs little space. Packs of one session keep their
 * order, for locality. Optimized versions get their own packs, with the data that they read first
 * at the front. Packs with delta bases being replaced come last, after their dependents. Requires
 * the gc lock.
 */
final class Rewriting {
  /** More than other operations need, because frames wait in two pipelines. */
  private static final long RESERVED_BYTES = Budget.OPERATION_BYTES * 3 / 2;

  private final StoreParts parts;
  private final Marks marks;
  private final Rounds rounds;
  private final long roundBytes;
  private final PackReader reader;
  private final NewPacks target;
  private final DependentMoves dependents;

  /** Chunks that were moved ahead of their packs. */
  private final FingerprintSet written = new FingerprintSet();

  private final Set<PackId> round = new HashSet<>();
  private final Set<PackId> settled = new HashSet<>();
  private double bytesInRound;

  /** Whether unreadable frames may still need delta bases being replaced. */
  private boolean keepsReplacedBases;

  interface Rounds {
    void publish(PendingIndex written) throws IOException;

    /** These packs are no longer needed, and none of them is open. */
    void rewritten(Set<PackId> packs) throws IOException;
  }

  @FunctionalInterface
  private interface FrameVisitor {
    void frame(PackFile pack, FrameId id, PackFrame frame) throws IOException;
  }

  Rewriting(Store store, Marks marks, Layout layout, Rounds rounds) {
    this.parts = store.parts();
    this.marks = marks;
    this.rounds = rounds;
    this.roundBytes = store.settings().options().packSize();
    // not the store's reader, which keeps packs open that are to be deleted
    this.reader = new PackReader(parts.blobs(), parts.codec(), parts.index()::places);
    this.target = new NewPacks(store, layout, reader::prefix, rounds);
    this.dependents =
        new DependentMoves(
            marks, reader, this.target, written, store.settings().options().frameSize());
  }

  /** Copies and publishes, {@code readFirst} first; returns the packs skipped for lack of space. */
  List<PackUse> run(
      Collection<PackUse> retired, List<Fingerprint> readFirst, StoreProgress progress)
      throws IOException {
    List<PackUse> ordered = new ArrayList<>(retired);
    // by kind, so that rounds end in few short packs
    ordered.sort(
        Comparator.<PackUse>comparingInt(Rewriting::phase)
            .thenComparingInt(use -> use.pack().kind())
            .thenComparing(use -> use.pack().id()));
    try (reader;
        Budget.Reservation _ = Budget.reserve(RESERVED_BYTES)) {
      moveFirst(readFirst, retired);
      runRounds(ordered, progress);
      return List.of();
    } catch (StoreFullException e) {
      DebugLog.ignored("gc has no space to rewrite packs", e);
      target.rollBack();
      ordered.removeIf(use -> settled.contains(use.pack().id()));
      return ordered;
    } catch (IOException | RuntimeException | Error e) {
      target.abandon();
      throw e;
    }
  }

  /** Moves chunks individually; unreadable ones are left until their pack is processed. */
  private void moveFirst(List<Fingerprint> chunks, Collection<PackUse> retired) throws IOException {
    Set<PackId> packs = new HashSet<>();
    retired.forEach(use -> packs.add(use.pack().id()));
    StoreReader frames =
        new StoreReader(
            new IndexPlaces(parts.index(), parts.blobs()), reader, parts.fingerprints());
    for (Fingerprint chunk : chunks) {
      Place place = parts.index().view().locate(chunk);
      FrameId from = place == null ? null : place.frame();
      if (from == null || !packs.contains(from.pack()) || !marks.isMarked(chunk, from.pack())) {
        continue;
      }
      byte[] plain;
      try {
        plain = frames.readChunk(chunk);
      } catch (DamagedException e) {
        continue;
      }
      if (written.add(chunk)) {
        var whole = new PackFrame.Chunk(chunk, 0, plain.length, Anchor.NONE);
        target.add(from, PackLayout.CHUNKS, whole, plain, null);
      }
    }
    target.publish();
  }

  /** Orders dependent frames after the bases that they keep and before those that they replace. */
  private static int phase(PackUse use) {
    if (use.pack().kind() == PackLayout.DEPENDENT) {
      return 1;
    }
    return use.hasReplacedBases() ? 2 : 0;
  }

  private void runRounds(List<PackUse> ordered, StoreProgress progress) throws IOException {
    long done = 0;
    long all = ordered.stream().mapToLong(use -> use.pack().length()).sum();
    int phase = 0;
    for (PackUse use : ordered) {
      if (phase(use) != phase) {
        phase = phase(use);
        finish();
        if (phase == 1) {
          prepareDependents(ordered);
        }
      }
      rewrite(use, progress);
      done += use.pack().length();
      progress.reached(done, all);
    }
    finish();
  }

  private void rewrite(PackUse use, StoreProgress progress) throws IOException {
    if (bytesInRound > 0 && bytesInRound + use.liveStoredBytes() > roundBytes) {
      finish();
    }
    bytesInRound += use.liveStoredBytes();
    PackId id = use.pack().id();
    boolean isDependent = use.pack().kind() == PackLayout.DEPENDENT;
    if (forEachFrame(id, isDependent ? dependents::move : this::move)) {
      round.add(id);
    } else {
      settled.add(id);
      keepsReplacedBases |= isDependent;
      progress.warn(
          "cannot rewrite %s, because it needs damaged data; run 'intarsia repair', and then try again"
              .formatted(PackLayout.key(id)));
    }
  }

  /** Writes the chunks that become the new delta bases. */
  private void prepareDependents(List<PackUse> ordered) throws IOException {
    for (PackUse use : ordered) {
      if (phase(use) == 1) {
        forEachFrame(use.pack().id(), dependents::replaceBases);
      }
    }
    target.publish();
  }

  private void finish() throws IOException {
    target.publish();
    reader.close();
    rounds.rewritten(Set.copyOf(round));
    settled.addAll(round);
    round.clear();
    bytesInRound = 0;
    parts.index().refresh(); // bases may have moved
  }

  long storedBytes() {
    return target.storedBytes();
  }

  /** False if something in the pack is damaged: it then stays as it is. */
  private boolean forEachFrame(PackId id, FrameVisitor visitor) throws IOException {
    try {
      reader.willReadAll(id);
      PackFile pack = PackFile.read(parts.blobs(), id);
      for (var frame : pack.locateFrames().entrySet()) {
        visitor.frame(pack, frame.getKey(), frame.getValue());
      }
      return true;
    } catch (DamagedException | EOFException | NoSuchFileException e) {
      DebugLog.ignored("gc cannot read a pack", e);
      parts.packs().suspect(id);
      return false;
    }
  }

  private void move(PackFile pack, FrameId id, PackFrame frame) throws IOException {
    List<PackFrame.Chunk> moved = new ArrayList<>();
    boolean copiesVerbatim = pack.kind() == PackLayout.CHUNKS && target.isWorthKeeping(frame);
    for (PackFrame.Chunk chunk : frame.chunks()) {
      Fingerprint fingerprint = chunk.fingerprint();
      boolean isNeeded =
          marks.isMarked(fingerprint, pack.id())
              || (keepsReplacedBases && marks.isBeingReplaced(fingerprint));
      if (isNeeded && !target.isPending(fingerprint) && !written.contains(fingerprint)) {
        moved.add(chunk);
        copiesVerbatim &= target.haveSameTarget(frame.fingerprint(0), fingerprint, pack.id());
      }
    }
    if (copiesVerbatim && moved.size() == frame.chunkCount()) {
      target.add(pack.id(), frame, reader.readStored(id));
    } else if (!moved.isEmpty()) {
      byte[] plain = new byte[id.plainLength()];
      reader.read(id, plain);
      for (PackFrame.Chunk chunk : moved) {
        target.add(id, pack.kind(), chunk, plain, null);
      }
    }
  }
}
