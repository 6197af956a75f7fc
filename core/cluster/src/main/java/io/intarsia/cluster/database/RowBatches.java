package io.intarsia.cluster.database;

import io.intarsia.cluster.database.BlobRows.Row;
import io.intarsia.store.StoreFile;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows of packs and parity for a pass in the order of their keys, with one query for many
 * rows. Thread-safe.
 */
public final class RowBatches {
  private static final int BATCH_ROWS = 256;

  /** Packs and parity each have a current batch and a next one. Delta bases need others. */
  private static final int MAX_BATCHES = 8;

  /** A pass may take hours, during which others replace packs. */
  private static final Duration MAX_AGE = Duration.ofSeconds(2);

  private final BlobRows rows;
  private final Deque<Batch> batches = new ArrayDeque<>();
  private final Set<String> excluded = new HashSet<>();

  /** All rows with keys from {@code first} to {@code last}, inclusive. */
  private record Batch(String first, String last, NavigableMap<String, Row> rows, long readNanos) {}

  public RowBatches(BlobRows rows) {
    this.rows = rows;
  }

  /** Like {@link BlobRows#find}, but the answer may be slightly out of date. */
  public @Nullable Row find(String key) throws IOException {
    String folder = key.substring(0, key.indexOf('/') + 1);
    boolean isScanned =
        folder.equals(StoreFile.PACK.folder()) || folder.equals(StoreFile.PARITY.folder());
    return isScanned && !isExcluded(key) ? batch(folder, key).rows.get(key) : rows.find(key);
  }

  /** Keeps the answers for a key current, because the caller changes its row. */
  public synchronized void exclude(String key) {
    excluded.add(key);
  }

  private synchronized boolean isExcluded(String key) {
    return excluded.contains(key);
  }

  private synchronized Batch batch(String folder, String key) throws IOException {
    long nowNanos = System.nanoTime();
    batches.removeIf(batch -> nowNanos - batch.readNanos > MAX_AGE.toNanos());
    for (Batch batch : batches) {
      if (batch.first.compareTo(key) <= 0 && key.compareTo(batch.last) <= 0) {
        return batch;
      }
    }
    String end = Values.after(folder);
    NavigableMap<String, Row> found = rows.between(key, end, BATCH_ROWS);
    batches.addFirst(
        new Batch(key, found.size() < BATCH_ROWS ? end : found.lastKey(), found, nowNanos));
    if (batches.size() > MAX_BATCHES) {
      batches.removeLast();
    }
    return batches.getFirst();
  }
}
