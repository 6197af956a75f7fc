package io.intarsia.store.read;

import io.intarsia.bytes.work.Budget;
import io.intarsia.store.PackId;
import io.intarsia.store.Place;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.index.PackIndexer;
import io.intarsia.store.index.PendingIndex;
import io.intarsia.store.pack.PackFile;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Locates chunks through the packs' tables of contents. Table reads draw on a budget that grows
 * with lookups, which keeps scattered chunks cheap. Cleared when full. Thread-safe.
 */
final class PackTables {
  private static final int MAX_CHUNKS = Budget.scaled(1 << 18);
  private static final int FREE_TABLES = 16;
  private static final int LOOKUPS_PER_TABLE = 64;

  /** A pack of small files has so many chunks that few tables fit, and rereading them is costly. */
  private static final int CHUNKS_PER_LOOKUP = 2;

  private final BlobStore blobs;
  private final boolean hasResidentIndex;
  private final PendingIndex places = new PendingIndex();
  private final Set<PackId> known = new HashSet<>();
  private long lookups;
  private long tables;
  private long chunks;

  /** A table costs two seeks, so only the first few are read if the index costs none. */
  PackTables(BlobStore blobs, boolean hasResidentIndex) {
    this.hasResidentIndex = hasResidentIndex;
    this.blobs = blobs;
  }

  /** The place of a chunk or object that a table has; null if none has it. */
  synchronized @Nullable Place find(Fingerprint fingerprint) {
    lookups++;
    return places.find(fingerprint);
  }

  /** Reads the table of a pack, unless it was read already or the budget is spent. */
  synchronized void read(PackId id) throws IOException {
    if (known.contains(id)
        || tables >= FREE_TABLES + (hasResidentIndex ? 0 : lookups / LOOKUPS_PER_TABLE)
        || chunks > MAX_CHUNKS + lookups * CHUNKS_PER_LOOKUP) {
      return;
    }
    tables++;
    if (places.size() > MAX_CHUNKS) {
      places.clear();
      known.clear();
    }
    known.add(id);
    PackFile pack = PackFile.readIfIntact(blobs, id);
    if (pack != null) { // otherwise the index has its chunks
      PackIndexer.add(places, pack);
      chunks += pack.chunkCount();
    }
  }
}
