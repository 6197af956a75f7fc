package io.intarsia.store;

import io.intarsia.store.index.Index;
import io.intarsia.store.index.IndexView;
import io.intarsia.store.index.PackIndexer;
import io.intarsia.store.index.PendingIndex;
import io.intarsia.store.pack.PackFile;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Packs that a dead session sealed but did not publish. Chunk packs are published so that a retried
 * check-in can reuse them; object packs are not (see docs/internals/formats/session.md).
 */
final class OrphanPacks {
  private static final int MAX_PENDING = 1 << 19;

  private OrphanPacks() {}

  /** Lists all packs, and cleans up after dead sessions. */
  static void publish(StoreParts parts) throws IOException {
    List<PackId> uncovered = uncovered(parts, parts.index().refresh());
    Set<Long> live = parts.coordination().sweep().keySet();
    uncovered.removeIf(id -> live.contains(id.session()) || !isPackOfChunks(parts, id));
    if (uncovered.isEmpty()) {
      return;
    }
    try (var _ = parts.coordination().lock(Coordination.Lock.INDEX)) {
      // another process may have published or deleted them meanwhile
      uncovered.retainAll(uncovered(parts, parts.index().refresh()));
      PendingIndex found = new PendingIndex();
      for (PackId id : uncovered) {
        PackFile pack = PackFile.readIfIntact(parts.blobs(), id);
        if (pack != null) {
          PackIndexer.add(found, pack);
        }
        if (found.size() > MAX_PENDING) {
          write(parts, found);
        }
      }
      write(parts, found);
    }
    parts.index().refresh();
  }

  /** Whether this session has sealed a pack that it has not published; true if that is unknown. */
  static boolean areLeftBy(StoreParts parts) {
    try {
      Set<PackId> covered = Index.covered(parts.index().view());
      for (int number = 0; number < parts.packNumbers().get(); number++) {
        PackId id = new PackId(parts.sessionId(), number);
        if (!covered.contains(id) && parts.blobs().exists(PackLayout.key(id))) {
          return true;
        }
      }
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  private static void write(StoreParts parts, PendingIndex found) throws IOException {
    if (found.size() > 0) {
      found.syncPacks(parts.blobs());
      found.write(parts.blobs(), parts.segmentNames().next(), false);
      found.clear();
    }
  }

  /** Packs that no segment covers and gc has neither retired nor condemned. */
  private static List<PackId> uncovered(StoreParts parts, IndexView view) throws IOException {
    Set<PackId> covered = Index.covered(view);
    List<PackId> uncovered = new ArrayList<>(PackLayout.list(parts.blobs()));
    uncovered.removeIf(id -> covered.contains(id) || !view.isLive(id));
    return uncovered;
  }

  private static boolean isPackOfChunks(StoreParts parts, PackId id) {
    try {
      PackFile pack = PackFile.readIfIntact(parts.blobs(), id);
      return pack != null && pack.kind() == PackLayout.CHUNKS;
    } catch (IOException e) {
      return false;
    }
  }
}
