package io.intarsia.store.read;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Budget;
import io.intarsia.store.PackId;
import io.intarsia.store.Place;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.error.UnreadableException;
import io.intarsia.store.index.IndexSegment;
import io.intarsia.store.index.SparseSearch;
import io.intarsia.store.pack.PackFile;
import io.intarsia.store.pack.PackLayout;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Locates chunks in a mirror without downloading its index. The index leads to a pack, whose table
 * of contents then locates its other chunks. Valid for one set of segments. Thread-safe.
 */
final class MirrorPlaces {
  /** A lookup takes five or more round trips, which is worth this much of a table. */
  private static final int LOOKUP_BYTES = 256 << 10;

  private final List<IndexSegment> segments;
  private final BlobStore blobs;
  private final ChunkDirectory directory;

  /** An evicted table is read again from the cache of downloads. */
  private final RecentlyUsed<PackId, NumberedChunks> tables;

  private final Set<PackId> unreadable = ConcurrentHashMap.newKeySet();

  /** Parallel readers usually miss the same table. Guards the fields below. */
  private final ReentrantLock searching = new ReentrantLock(true);

  private final SparseSearch search;
  private final Map<PackId, Long> lookups = new HashMap<>();

  MirrorPlaces(List<IndexSegment> segments, BlobStore blobs) {
    this(segments, blobs, Budget.scaled(3 << 20), Budget.scaled(24 << 20));
  }

  MirrorPlaces(List<IndexSegment> segments, BlobStore blobs, int maxChunks, int tableBytes) {
    this.segments = segments;
    this.blobs = blobs;
    this.directory = new ChunkDirectory(maxChunks);
    this.tables = new RecentlyUsed<>(tableBytes, NumberedChunks::heapBytes);
    this.search = new SparseSearch(segments);
  }

  List<IndexSegment> segments() {
    return segments;
  }

  /** Returns null if there is no suitable copy, or damage hides it. */
  @Nullable Place find(Fingerprint fingerprint, Predicate<Place> suitable) throws IOException {
    Place place = findInTables(fingerprint, suitable);
    if (place != null) {
      return place;
    }
    try {
      searching.lockInterruptibly();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClosedByInterruptException();
    }
    try {
      place = findInTables(fingerprint, suitable);
      return place != null ? place : findInIndex(fingerprint, suitable);
    } finally {
      searching.unlock();
    }
  }

  private @Nullable Place findInTables(Fingerprint fingerprint, Predicate<Place> suitable)
      throws IOException {
    for (ChunkDirectory.Candidate candidate : directory.candidates(fingerprint)) {
      NumberedChunks table = table(candidate.pack(), Long.MAX_VALUE);
      Place place = table == null ? null : table.place(candidate.chunk(), fingerprint);
      if (place != null && suitable.test(place)) {
        return place;
      }
    }
    return null;
  }

  private @Nullable Place findInIndex(Fingerprint fingerprint, Predicate<Place> suitable)
      throws IOException {
    Place place = search.find(fingerprint, suitable);
    if (place != null) {
      PackId pack = place.frame().pack();
      NumberedChunks table = table(pack, lookups.merge(pack, 1L, Long::sum) * LOOKUP_BYTES);
      if (table != null) {
        directory.add(table.pack());
      }
    }
    return place;
  }

  /** Returns null if the table is unreadable, or reading it would take more than so many bytes. */
  private @Nullable NumberedChunks table(PackId pack, long maxBytes) throws IOException {
    NumberedChunks table = tables.known(pack);
    if (table == null && !unreadable.contains(pack)) {
      try (Blob blob = blobs.open(PackLayout.key(pack))) {
        if (PackFile.estimateTableBytes(blob) <= maxBytes) {
          table = new NumberedChunks(PackFile.open(pack, blob));
          tables.put(pack, table);
        }
      } catch (NoSuchFileException | EOFException | StoreException | UnreadableException e) {
        DebugLog.ignored("cannot read a pack's table of contents", e);
        unreadable.add(pack); // the index has its chunks
      }
    }
    return table;
  }
}
