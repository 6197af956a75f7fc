package io.intarsia.cluster.node;

import io.intarsia.cluster.ClusterLocation.Parts;
import io.intarsia.cluster.database.BlobRows;
import io.intarsia.cluster.database.Changes.Entry;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.BlobWriter;
import io.intarsia.store.blob.MemoryBlob;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.range.Downloads;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A node's view of the blobs. Metadata comes from the database or else the mirror; ranges come from
 * the cache, peers or the bucket. Thread-safe.
 *
 * <p>Writes go to {@code cluster}; {@code onStale} runs when the mirror turns out to be stale. Each
 * blob that is opened passes through {@code wrapper}.
 */
record NodeBlobs(
    BlobStore cluster,
    Parts parts,
    DatabaseMirror mirror,
    Reachability reachability,
    Downloads downloads,
    Runnable onStale,
    BiFunction<BlobRows.Row, Blob, Blob> wrapper)
    implements BlobStore {
  @Override
  public Blob open(String key) throws IOException {
    if (!BlobStore.isBlob(key)) {
      return new MemoryBlob(key, value(key));
    }
    BlobRows.Row row = row(key);
    if (row == null && reachability.isDown() && key.startsWith(PackLayout.PREFIX)) {
      // The index names it, so it is newer than the mirror. A VM must wait rather than fail.
      row = parts.rows().find(key);
    }
    if (row == null) {
      throw new NoSuchFileException(key);
    }
    return wrapper.apply(row, downloads.open(key, row.object(), row.size()));
  }

  @Override
  public @Nullable Blob openAnew(String key) throws IOException {
    BlobRows.Row row = row(key);
    return row == null ? null : downloads.openAnew(key, row.object(), row.size());
  }

  private byte[] value(String key) throws IOException {
    return reachability.read(
        () -> {
          byte[] read = parts.values().read(key);
          mirrorRecord(key);
          if (!mirror.has(key, read)) {
            onStale.run();
          }
          return read;
        },
        () -> mirroredValue(key).bytes());
  }

  /**
   * Comes before an answer that reveals a record. The database may fail before the reader's next
   * request, and the mirror must then have this record and all before it.
   */
  private void mirrorRecord(String key) throws IOException {
    if (key.startsWith(RecordFile.PREFIX) && mirror.fetchRecords(parts.values(), key)) {
      onStale.run();
    }
  }

  private List<String> mirrorRecords(List<String> keys) throws IOException {
    for (String key : keys.reversed()) {
      if (key.startsWith(RecordFile.PREFIX)) {
        mirrorRecord(key);
        break;
      }
    }
    return keys;
  }

  private Entry mirroredValue(String key) throws IOException {
    Entry value = mirror.value(key);
    if (value == null) {
      throw new NoSuchFileException(key);
    }
    return value;
  }

  private BlobRows.@Nullable Row row(String key) throws IOException {
    return reachability
        .read(
            () -> {
              BlobRows.Row row = parts.rows().find(key);
              if (row != null && !row.equals(mirror.blob(key))) {
                mirror.remember(key, row);
                onStale.run();
              }
              return Optional.ofNullable(row);
            },
            () -> Optional.ofNullable(mirror.blob(key)))
        .orElse(null);
  }

  @Override
  public boolean exists(String key) throws IOException {
    return BlobStore.isBlob(key)
        ? row(key) != null
        : reachability.read(() -> hasValue(key), () -> mirror.value(key) != null);
  }

  private boolean hasValue(String key) throws IOException {
    boolean exists = cluster.exists(key);
    if (exists) {
      mirrorRecord(key);
    }
    return exists;
  }

  @Override
  public long size(String key) throws IOException {
    try (Blob blob = open(key)) {
      return blob.size();
    }
  }

  @Override
  public long stamp(String key) throws IOException {
    return reachability.read(
        () -> cluster.stamp(key),
        () -> {
          if (!BlobStore.isBlob(key)) {
            return mirroredValue(key).number();
          }
          BlobRows.Row row = mirror.blob(key);
          if (row == null) {
            throw new NoSuchFileException(key);
          }
          return row.stamp();
        });
  }

  @Override
  public List<String> list(String prefix) throws IOException {
    return reachability.read(() -> mirrorRecords(cluster.list(prefix)), () -> mirror.keys(prefix));
  }

  @Override
  public List<String> listEnd(String prefix) throws IOException {
    return reachability.read(
        () -> mirrorRecords(cluster.listEnd(prefix)), () -> mirror.keys(prefix));
  }

  @Override
  public BlobWriter create(String key) throws IOException {
    return reachability.write(() -> cluster.create(key));
  }

  @Override
  public BlobWriter createLosable(String key) throws IOException {
    return reachability.write(() -> cluster.createLosable(key));
  }

  @Override
  public BlobWriter restore(String key) throws IOException {
    return reachability.write(() -> cluster.restore(key));
  }

  @Override
  public boolean createAll(SequencedMap<String, byte[]> created) throws IOException {
    return reachability.write(() -> cluster.createAll(created));
  }

  @Override
  public boolean replace(String key, long before, byte @Nullable [] bytes) throws IOException {
    return reachability.write(() -> cluster.replace(key, before, bytes));
  }

  @Override
  public void delete(String key) throws IOException {
    reachability.write(() -> {
      cluster.delete(key);
      return true;
    });
  }

  @Override
  public void sync(String prefix) throws IOException {
    if (!reachability.isDown()) {
      cluster.sync(prefix);
    }
  }
}
