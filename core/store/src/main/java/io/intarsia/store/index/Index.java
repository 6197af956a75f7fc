package io.intarsia.store.index;

import io.intarsia.bytes.work.RetryPolicy;
import io.intarsia.store.PackId;
import io.intarsia.store.Place;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.session.Condemned;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The index of an open store. Thread-safe. */
public final class Index {
  /** Concurrent merges replace segments; each attempt sees a newer one. */
  private static final int MAX_ATTEMPTS = 100;

  private final BlobStore blobs;
  private final LookupCounts counts = new LookupCounts();
  private final @Nullable Condemned fixed;
  private volatile IndexView view;

  public Index(BlobStore blobs) {
    this(blobs, null);
  }

  /** A non-null {@code fixed} overrides the store's condemned list. */
  public Index(BlobStore blobs, @Nullable Condemned fixed) {
    this.blobs = blobs;
    this.fixed = fixed;
    this.view = new IndexView(List.of(), Condemned.NONE, counts);
  }

  /** Whether an error says that a file of the index is damaged or missing. */
  public static boolean isDamaged(StoreException error) {
    return error instanceof DamagedException damage && damage.file().startsWith(IndexLayout.ALL);
  }

  public IndexView view() {
    return view;
  }

  /**
   * All locations of a chunk as of the last {@link #refresh}, condemned packs last.
   *
   * @throws DamagedException if none is found but a damaged page may hold one
   */
  public List<Place> places(Fingerprint fingerprint) throws DamagedException {
    IndexView now = view;
    List<Place> places = now.places(fingerprint);
    if (places.isEmpty()) {
      now.locate(fingerprint); // reports the damage
    }
    return places;
  }

  public LookupCounts counts() {
    return counts;
  }

  /** Reads which packs are condemned, then opens the current segments. */
  public synchronized IndexView refresh() throws IOException {
    return RetryPolicy.upTo(MAX_ATTEMPTS, e -> e instanceof NoSuchFileException)
        .run(_ -> {
          Condemned condemned = fixed == null ? Condemned.read(blobs) : fixed;
          view = new IndexView(openAll(), condemned, counts);
          return view;
        });
  }

  private List<IndexSegment> openAll() throws IOException {
    Map<String, IndexSegment> open = new HashMap<>();
    for (IndexSegment segment : view.segments()) {
      open.put(segment.key(), segment);
    }
    List<IndexSegment> segments = new ArrayList<>();
    for (String key : blobs.list(IndexLayout.PREFIX)) {
      if (key.endsWith(IndexLayout.SUFFIX)) {
        IndexSegment known = open.get(key);
        segments.add(known != null ? known : IndexSegment.open(blobs, key, counts));
      }
    }
    // most of what is stored is in the largest
    segments.sort((a, b) -> Long.compare(b.entryCount(), a.entryCount()));
    return segments;
  }

  /**
   * Drops the mapped pages from this process's resident memory; they stay readable. Only Java's
   * garbage collector unmaps a segment, so a process that often reopens a store maps it many times.
   */
  public void unload() {
    view.segments().forEach(IndexSegment::unload);
  }

  public static Set<PackId> covered(IndexView view) throws DamagedException {
    Set<PackId> covered = new HashSet<>();
    for (IndexSegment segment : view.segments()) {
      for (SegmentPack pack : segment.packs()) {
        covered.add(pack.id());
      }
    }
    return covered;
  }
}
