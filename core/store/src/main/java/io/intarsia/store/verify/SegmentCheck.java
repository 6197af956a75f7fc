package io.intarsia.store.verify;

import io.intarsia.bytes.work.Futures;
import io.intarsia.bytes.work.RetryPolicy;
import io.intarsia.store.FrameId;
import io.intarsia.store.PackId;
import io.intarsia.store.Place;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.frame.Anchor;
import io.intarsia.store.index.FramePacks;
import io.intarsia.store.index.IndexLayout;
import io.intarsia.store.index.IndexSegment;
import io.intarsia.store.index.IndexView;
import io.intarsia.store.index.SegmentAnchors;
import io.intarsia.store.index.SegmentPack;
import io.intarsia.store.pack.PackFile;
import io.intarsia.store.pack.PackFrame;
import io.intarsia.store.pack.PackLayout;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The intact index segments of a store, for checking packs against them. Thread-safe. */
final class SegmentCheck {
  private static final int MAX_ATTEMPTS = 100;
  private static final int ENTRIES_PER_PART = 16 * IndexLayout.ENTRIES_PER_GROUP;

  private final BlobStore blobs;
  private final List<IndexSegment> intact = new ArrayList<>();
  private final Map<PackId, List<Covered>> covered = new HashMap<>();
  private long bytes;
  private boolean isComplete = true;

  /** A pack in a segment. */
  private record Covered(IndexSegment segment, int ordinal, long entries) {}

  @FunctionalInterface
  private interface Part {
    void check() throws DamagedException;
  }

  private SegmentCheck(BlobStore blobs) {
    this.blobs = blobs;
  }

  /**
   * Checks all segments; starts over if a concurrent merge deletes one.
   *
   * @param packs that the index should cover
   */
  static SegmentCheck run(BlobStore blobs, Collection<PackId> packs, Damages damages, int threads)
      throws IOException {
    return RetryPolicy.upTo(MAX_ATTEMPTS, e -> e instanceof NoSuchFileException)
        .run(_ -> {
          SegmentCheck check = new SegmentCheck(blobs);
          Damages found = new Damages();
          try (CheckQueue queue = new CheckQueue(threads)) {
            check.checkAll(found, queue);
            check.isComplete &= check.covered.keySet().containsAll(packs);
            found.list().forEach(one -> damages.add(one.file(), one.what()));
            return check;
          }
        });
  }

  private void checkAll(Damages damages, CheckQueue queue) throws IOException {
    for (String key : blobs.list(IndexLayout.PREFIX)) {
      if (!key.endsWith(IndexLayout.SUFFIX)) {
        damages.add(key, "unexpected file in the index directory");
        continue;
      }
      try {
        IndexSegment segment = IndexSegment.open(blobs, key);
        bytes += segment.length();
        cover(segment, check(segment, queue));
        intact.add(segment);
      } catch (DamagedException e) {
        isComplete = false;
        damages.add(key, e.what());
      } catch (StoreException e) {
        isComplete = false;
        damages.add(key, String.valueOf(e.getMessage()));
      }
    }
  }

  /** Checks the parts of a segment side by side, and returns the number of entries of each pack. */
  private static AtomicLongArray check(IndexSegment segment, CheckQueue queue) throws IOException {
    AtomicLongArray entries = new AtomicLongArray(segment.packs().size());
    List<Part> parts = new ArrayList<>(List.of(segment::checkAllButEntries));
    for (long first = 0; first < segment.entryCount(); first += ENTRIES_PER_PART) {
      long from = first;
      long to = Math.min(segment.entryCount(), first + ENTRIES_PER_PART);
      parts.add(() -> {
        segment.checkEntries(from, to);
        for (long entry = from; entry < to; entry++) {
          entries.incrementAndGet(segment.packOrdinal(entry));
          IndexView.place(segment, entry);
        }
      });
    }
    runAll(parts, queue);
    return entries;
  }

  /** Throws the failure of the first part that has one, whichever finishes first. */
  private static void runAll(List<Part> parts, CheckQueue queue) throws IOException {
    List<FutureTask<Part>> tasks = new ArrayList<>();
    for (Part part : parts) {
      tasks.add(
          new FutureTask<>(() -> {
            part.check();
            return part;
          }));
      queue.submit(tasks.getLast()::run);
    }
    queue.await();
    for (FutureTask<Part> task : tasks) {
      if (task.state() == Future.State.FAILED) {
        Futures.rethrow(task.exceptionNow());
      }
    }
  }

  private void cover(IndexSegment segment, AtomicLongArray entries) throws DamagedException {
    for (int i = 0; i < entries.length(); i++) {
      covered
          .computeIfAbsent(segment.packs().get(i).id(), id -> new ArrayList<>())
          .add(new Covered(segment, i, entries.get(i)));
    }
  }

  long bytes() {
    return bytes;
  }

  Iterable<PackId> packs() {
    return covered.keySet();
  }

  boolean covers(PackId pack) {
    return covered.containsKey(pack);
  }

  /** A segment that disagrees with an intact pack; null if all agree. */
  @Nullable String findMismatch(PackFile pack) throws DamagedException {
    for (Covered in : covered.getOrDefault(pack.id(), List.of())) {
      SegmentPack indexed = in.segment.packs().get(in.ordinal);
      boolean same =
          indexed.kind() == pack.kind()
              && indexed.length() == pack.length()
              && in.entries == pack.chunkCount();
      if (!same || !matches(in.segment, pack)) {
        return in.segment.key();
      }
    }
    return null;
  }

  private static boolean matches(IndexSegment segment, PackFile pack) throws DamagedException {
    for (var frame : pack.locateFrames().entrySet()) {
      for (PackFrame.Chunk chunk : frame.getValue().chunks()) {
        if (!hasEntry(segment, chunk, frame.getKey())
            || !hasAnchor(segment, chunk.anchor(), frame.getKey())) {
          return false;
        }
      }
    }
    return true;
  }

  private static boolean hasAnchor(IndexSegment segment, long anchor, FrameId frame)
      throws DamagedException {
    if (anchor == Anchor.NONE) {
      return true;
    }
    SegmentAnchors anchors = segment.anchors();
    for (long i = anchors.find(anchor); anchors.mayBe(i, anchor); i++) {
      if (segment.frame(anchors.frameOrdinal(i)).equals(frame)) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasEntry(IndexSegment segment, PackFrame.Chunk chunk, FrameId frame)
      throws DamagedException {
    Fingerprint fingerprint = chunk.fingerprint();
    for (long entry = segment.find(fingerprint); entry >= 0; entry = segment.nextSame(entry)) {
      FrameId indexed = segment.frame(segment.frameOrdinal(entry));
      if (indexed.equals(frame)
          && indexed.storedLength() == frame.storedLength()
          && indexed.plainLength() == frame.plainLength()
          && indexed.codec() == frame.codec()
          && indexed.checksum() == frame.checksum()
          && segment.offset(entry) == chunk.offset()
          && segment.length(entry) == chunk.length()) {
        return true;
      }
    }
    return false;
  }

  /** The index's entries for a pack whose table of contents is unreadable. */
  Map<FrameId, List<Fingerprint>> framesOf(PackId pack) throws DamagedException {
    Map<FrameId, List<Fingerprint>> frames = new HashMap<>();
    for (Covered in : covered.getOrDefault(pack, List.of())) {
      FramePacks framePacks = new FramePacks(in.segment);
      for (long entry = 0; entry < in.segment.entryCount(); entry++) {
        if (framePacks.packOrdinal(entry) == in.ordinal) {
          frames
              .computeIfAbsent(
                  in.segment.frame(in.segment.frameOrdinal(entry)), id -> new ArrayList<>())
              .add(in.segment.fingerprint(entry));
        }
      }
    }
    return frames;
  }

  /** Whether no segment is damaged or missing, so that unindexed data does not exist. */
  boolean isComplete() {
    return isComplete;
  }

  /** Whether these bases are indexed, or might be in a damaged segment. */
  boolean mayHave(List<Fingerprint> bases, Predicate<FrameId> test) throws IOException {
    for (Fingerprint base : bases) {
      boolean isThere =
          hasPlace(base, frame -> frame.codec() != PackLayout.PREFIXED && test.test(frame));
      if (!isThere && (isComplete || hasPlace(base, _ -> true))) {
        return false;
      }
    }
    return true;
  }

  @FunctionalInterface
  interface FrameTest {
    boolean test(FrameId frame) throws IOException;
  }

  /** The frames that need other chunks to be read, and pass a test. */
  List<FrameId> dependentFrames(FrameTest test) throws IOException {
    List<FrameId> frames = new ArrayList<>();
    for (IndexSegment segment : intact) {
      for (int frame = 0; frame < segment.frameCount(); frame++) {
        FrameId id = segment.frame(frame);
        if (id.codec() == PackLayout.PREFIXED && test.test(id)) {
          frames.add(id);
        }
      }
    }
    return frames;
  }

  /** All locations of a chunk or object in intact segments. */
  List<Place> places(Fingerprint fingerprint) throws IOException {
    List<Place> places = new ArrayList<>();
    for (IndexSegment segment : intact) {
      for (long entry = segment.find(fingerprint); entry >= 0; entry = segment.nextSame(entry)) {
        places.add(IndexView.place(segment, entry));
      }
    }
    return places;
  }

  /** Whether a chunk or object has a copy in a frame that passes the test. */
  boolean hasPlace(Fingerprint fingerprint, Predicate<FrameId> test) throws IOException {
    for (Place place : places(fingerprint)) {
      if (test.test(place.frame())) {
        return true;
      }
    }
    return false;
  }
}
