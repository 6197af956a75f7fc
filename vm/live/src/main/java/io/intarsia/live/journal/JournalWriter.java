package io.intarsia.live.journal;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Futures;
import io.intarsia.library.live.JournalBatch;
import io.intarsia.library.live.LiveJournals;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.live.overlay.LayeredDisk;
import io.intarsia.live.overlay.WrittenExtent;
import io.intarsia.live.overlay.WrittenReader;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.session.Journals.Entry;
import io.intarsia.store.session.Journals.Head;
import io.intarsia.store.session.Journals.Position;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Appends the current content of an overlay's blocks to its journal. Each call of {@link #begin}
 * starts a <i>pass</i> over some ranges. Only one thread at a time may run passes.
 */
final class JournalWriter {
  private static final int MAX_PARALLEL_UPLOADS = 4;

  /** Bounds the memory of all disks, each of which may have one batch without a permit. */
  private static final Semaphore EXTRA_BATCHES = new Semaphore(6);

  private final LiveJournals journals;
  private final LiveRecord live;
  private final LayeredDisk disk;
  private final StoreKeys keys;

  /** The staged entries from {@link #position} on. */
  private final Deque<Entry> staged = new ArrayDeque<>();

  private final NavigableMap<Integer, Long> bytesByLayer = new ConcurrentSkipListMap<>();
  private volatile @Nullable Position position;
  private volatile long timeline;
  private boolean isClaimed;

  /** False while the whole overlay is journaled again, in entries that are not replayed yet. */
  private volatile boolean isComplete;

  private long first;
  private DirtyRanges ranges;

  /** The ranges before this offset are staged or appended. */
  private long cursor;

  private record Batch(JournalBatch writes, int layer, int epoch, long end) {}

  /** Takes the position at which the journal had all that the overlay has, if that is known. */
  JournalWriter(
      LiveJournals journals,
      LiveRecord live,
      LayeredDisk disk,
      StoreKeys keys,
      @Nullable Position position) {
    this.journals = journals;
    this.live = live;
    this.disk = disk;
    this.keys = keys;
    this.position = position;
    this.isComplete = position != null;
    this.ranges = new DirtyRanges(disk.size());
  }

  /** Null unless the journal is believed to be complete. Any thread. */
  @Nullable Position position() {
    Position known = position;
    return isComplete ? known : null;
  }

  /** The database's timeline at the last claim; 0 before. Any thread. */
  long timeline() {
    return timeline;
  }

  /** The size of the entries that a base with the layers below this one lacks. Any thread. */
  long bytes(int firstLayer) {
    bytesByLayer.headMap(firstLayer).clear();
    return bytesByLayer.values().stream().mapToLong(Long::longValue).sum();
  }

  /** A journal begins only once all nodes would replay it, and then continues in any case. */
  boolean mayWrite() throws IOException {
    return position != null
        || journals.areSupported()
        || journals.stored().heads(List.of(live.id())).stream().anyMatch(Head::isComplete);
  }

  void begin(DirtyRanges dirty) {
    ranges = dirty;
    cursor = 0;
  }

  /**
   * Appends an entry, and returns whether that has ended the pass. May be repeated after a failure.
   * Even a pass with nothing to read appends one, which proves that this host is still the owner.
   */
  boolean step() throws IOException {
    if (!isClaimed) {
      claim();
    }
    Position at = Objects.requireNonNull(position);
    if (staged.isEmpty()) {
      stage(at);
    }
    Entry entry = staged.getFirst();
    boolean isLast = staged.size() == 1 && cursor == disk.size();
    if (!journals.stored().append(at, entry, isComplete || isLast ? first : 0, disk.size())) {
      isClaimed = false;
      throw new ClusterException("the journal was fenced, or the database has changed");
    }
    staged.removeFirst();
    position = at.plus(1);
    bytesByLayer.merge(entry.layer(), (long) entry.size(), Long::sum);
    if (isLast && !isComplete) {
      isComplete = true;
      if (first > 1) {
        trimInBackground(0); // the entries that these replace
      }
    }
    return isLast;
  }

  private void claim() throws IOException {
    Position known = position;
    Head head = journals.claim(live, known, !staged.isEmpty());
    if (known == null || head.writer() != known.writer()) {
      isComplete = false;
      position = new Position(live.id(), head.writer(), head.next());
      first = head.next();
      staged.clear();
      bytesByLayer.clear();
      ranges.add(0, disk.size());
      cursor = 0;
    } else if (first == 0) { // an earlier process has written it
      first = head.first();
      bytesByLayer.put(live.firstLayer(), head.bytes());
    }
    timeline = head.timeline();
    isClaimed = true;
  }

  /** Reads the next batches in order, and uploads them in parallel. */
  private void stage(Position at) throws IOException {
    Batch batch = read(cursor);
    if (batch.end == disk.size()) {
      staged.add(stage(at, batch));
      cursor = batch.end;
      return;
    }
    List<Future<Entry>> uploads = new ArrayList<>();
    int permits = 0;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      uploads.add(upload(threads, at, batch));
      while (batch.end < disk.size()
          && uploads.size() < MAX_PARALLEL_UPLOADS
          && EXTRA_BATCHES.tryAcquire()) {
        permits++;
        batch = read(batch.end);
        uploads.add(upload(threads, at.plus(permits), batch));
      }
    } finally {
      EXTRA_BATCHES.release(permits);
    }
    for (Future<Entry> upload : uploads) {
      if (upload.state() == Future.State.FAILED) {
        Futures.rethrow(upload.exceptionNow());
      }
    }
    uploads.forEach(upload -> staged.add(upload.resultNow()));
    cursor = batch.end;
  }

  private Future<Entry> upload(ExecutorService threads, Position at, Batch batch) {
    return threads.submit(() -> stage(at, batch));
  }

  private Entry stage(Position at, Batch batch) throws IOException {
    String name = JournalBatch.name(at.live(), at.number(), batch.layer);
    return journals.stored().stage(at, batch.layer, batch.writes.encode(name, keys, batch.epoch));
  }

  /** Skips the blocks that no layer has, since a commit has moved them into the base. */
  private Batch read(long offset) throws IOException {
    WrittenReader reader = new WrittenReader(disk);
    JournalBatch writes = new JournalBatch();
    WrittenExtent last = null;
    for (Map.Entry<Long, Long> range = ranges.next(offset); range != null; ) {
      WrittenExtent extent =
          writes.room() == 0 ? null : reader.next(range.getKey(), range.getValue(), writes.room());
      if (last != null
          && (writes.room() == 0
              || (extent != null
                  && (extent.layer() != last.layer() || extent.epoch() != last.epoch())))) {
        return new Batch(writes, last.layer(), last.epoch(), range.getKey());
      }
      if (extent == null) {
        range = ranges.next(range.getValue());
        continue;
      }
      if (extent.data() == null) {
        writes.zero(extent.offset(), extent.length());
      } else {
        writes.write(extent.offset(), extent.data());
      }
      last = extent;
      range = ranges.next(extent.offset() + extent.length());
    }
    return last == null
        ? new Batch(writes, reader.lastWrittenLayer(), disk.epoch(), disk.size())
        : new Batch(writes, last.layer(), last.epoch(), disk.size());
  }

  /** Best effort, since the next commit and gc do the same. Any thread. */
  Thread trimInBackground(int firstLayer) {
    return Thread.ofVirtual()
        .name("journal-trim")
        .start(() -> {
          try {
            journals.stored().trim(live.id(), firstLayer);
          } catch (IOException e) {
            DebugLog.ignored("cannot trim a journal", e);
          }
        });
  }
}
