package io.intarsia.store.read;

import io.intarsia.store.PackId;
import io.intarsia.store.Place;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.index.Index;
import io.intarsia.store.index.IndexLayout;
import io.intarsia.store.index.IndexSegment;
import io.intarsia.store.index.IndexView;
import io.intarsia.store.index.PackIndexer;
import io.intarsia.store.index.PendingIndex;
import io.intarsia.store.pack.PackFile;
import io.intarsia.store.pack.PackLayout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Locates chunks through the index. A chunk that is in a pack but in a missing index segment is
 * reported as index damage, not as lost. Thread-safe.
 */
public final class IndexPlaces implements PlaceSource {
  /** About 15 MB of memory; running check-ins leave fewer chunks than this unindexed. */
  private static final int MAX_UNINDEXED = 1 << 18;

  private final Index index;
  private final BlobStore blobs;

  /** The entries of the packs that these segments do not cover. */
  private final PendingIndex unindexed = new PendingIndex();

  private @Nullable List<IndexSegment> searched;

  public IndexPlaces(Index index, BlobStore blobs) {
    this.index = index;
    this.blobs = blobs;
  }

  /** The best place of a chunk, also if another process added it just now; null if none has it. */
  @Nullable Place locate(Fingerprint fingerprint) throws IOException {
    Place place = best(index.view(), fingerprint);
    if (place == null) {
      place = best(index.refresh(), fingerprint);
    }
    if (place == null) {
      requireIndexed(fingerprint);
    }
    return place;
  }

  @Override
  public List<Place> places(Fingerprint fingerprint) throws IOException {
    List<Place> places = all(fingerprint);
    return places.isEmpty() ? placesNow(fingerprint) : places;
  }

  /** The locations according to the current index. */
  List<Place> placesNow(Fingerprint fingerprint) throws IOException {
    index.refresh();
    List<Place> places = all(fingerprint);
    if (places.isEmpty()) {
      requireIndexed(fingerprint);
    }
    return places;
  }

  @Override
  public void refresh() throws IOException {
    index.refresh();
  }

  private @Nullable Place best(IndexView view, Fingerprint fingerprint) throws IOException {
    try {
      return view.locate(fingerprint);
    } catch (UncheckedIOException e) {
      return refreshAfter(e).locate(fingerprint);
    }
  }

  private List<Place> all(Fingerprint fingerprint) throws IOException {
    try {
      return index.places(fingerprint);
    } catch (UncheckedIOException e) {
      refreshAfter(e);
      return index.places(fingerprint);
    }
  }

  /** An update of a mirror can delete a segment that is open, but not yet downloaded. */
  private IndexView refreshAfter(UncheckedIOException failure) throws IOException {
    if (!(failure.getCause() instanceof NoSuchFileException)) {
      throw failure;
    }
    return index.refresh();
  }

  boolean isLive(PackId pack) {
    return index.view().isLive(pack);
  }

  /** Throws if the chunk exists only in unindexed packs. */
  private synchronized void requireIndexed(Fingerprint fingerprint) throws IOException {
    IndexView view = index.view();
    if (!view.segments().equals(searched)) {
      searchPacks(view);
      searched = view.segments();
    }
    if (unindexed.size() > MAX_UNINDEXED || unindexed.find(fingerprint) != null) {
      throw new DamagedException(IndexLayout.ALL, "an index file is missing" + IndexLayout.ADVICE);
    }
  }

  private void searchPacks(IndexView view) throws IOException {
    unindexed.clear();
    Set<PackId> covered = Index.covered(view);
    for (PackId id : PackLayout.list(blobs)) {
      if (covered.contains(id) || index.view().isCondemned(id)) {
        continue;
      }
      PackFile pack = PackFile.readIfIntact(blobs, id);
      if (pack != null) {
        PackIndexer.add(unindexed, pack);
      }
      if (unindexed.size() > MAX_UNINDEXED) {
        return;
      }
    }
  }
}
