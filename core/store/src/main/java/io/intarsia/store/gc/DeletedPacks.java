package io.intarsia.store.gc;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.store.PackId;
import io.intarsia.store.StoreParts;
import io.intarsia.store.error.StoreFullException;
import io.intarsia.store.index.IndexLayout;
import io.intarsia.store.index.IndexSegment;
import io.intarsia.store.index.SegmentMerger;
import io.intarsia.store.index.SegmentPack;
import io.intarsia.store.session.Condemned;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Removes deleted packs from the index and the condemned list. Requires the gc lock. */
final class DeletedPacks {
  private DeletedPacks() {}

  /** Empties {@code deleted}. If the disk is full, the work is left to the next gc. */
  static void forget(StoreParts parts, Set<PackId> deleted) throws IOException {
    if (deleted.isEmpty()) {
      return;
    }
    try {
      forgetNow(parts, deleted);
      deleted.clear();
    } catch (StoreFullException e) {
      DebugLog.ignored("gc cannot remove deleted packs from the index", e);
      // the index still lists them
    }
    parts.index().refresh();
  }

  private static void forgetNow(StoreParts parts, Set<PackId> deleted) throws IOException {
    try (var _ = parts.coordination().lock(Coordination.Lock.INDEX)) {
      for (IndexSegment segment : parts.index().refresh().segments()) {
        rewrite(parts, segment, deleted);
      }
      // otherwise a crash could restore a segment that lists deleted packs
      parts.blobs().sync(IndexLayout.PREFIX);
    }
    try (var _ = parts.coordination().lock(Coordination.Lock.COMMIT)) {
      Condemned now = Condemned.read(parts.blobs());
      now.replaceBy(now.without(deleted), parts.blobs());
    }
  }

  private static void rewrite(StoreParts parts, IndexSegment segment, Set<PackId> packs)
      throws IOException {
    for (SegmentPack pack : segment.packs()) {
      if (packs.contains(pack.id())) {
        SegmentMerger.merge(parts.blobs(), parts.segmentNames().next(), List.of(segment), packs);
        parts.blobs().delete(segment.key());
        return;
      }
    }
  }
}
