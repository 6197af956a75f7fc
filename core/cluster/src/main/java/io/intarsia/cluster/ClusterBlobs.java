package io.intarsia.cluster;

import io.intarsia.cluster.database.BlobRows;
import io.intarsia.cluster.database.BlobRows.Row;
import io.intarsia.cluster.database.ClusterCoordination;
import io.intarsia.cluster.database.RowBatches;
import io.intarsia.cluster.database.Values;
import io.intarsia.cluster.object.Bucket;
import io.intarsia.cluster.recovery.ObjectNames;
import io.intarsia.cluster.recovery.RecoveryLog;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.BlobWriter;
import io.intarsia.store.blob.MemoryBlob;
import io.intarsia.store.range.Downloads;
import io.intarsia.store.session.Session;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Large blobs in a bucket, small values in the database. A blob exists if the database has its row.
 * Thread-safe.
 *
 * <p>{@code session} names the writer, or is {@code none}. Only a scan has {@code batches}.
 */
record ClusterBlobs(
    Values values,
    BlobRows rows,
    Bucket bucket,
    RecoveryLog log,
    ClusterCoordination coordination,
    Downloads downloads,
    StagingArea staging,
    String session,
    @Nullable RowBatches batches)
    implements BlobStore {
  @Override
  public BlobStore forScan() {
    return new ClusterBlobs(
        values, rows, bucket, log, coordination, downloads, staging, session, new RowBatches(rows));
  }

  private long sessionId() {
    return session.equals("none") ? 0 : HexFormat.fromHexDigitsToLong(session);
  }

  @Override
  public BlobWriter create(String key) throws IOException {
    if (exists(key)) {
      throw new FileAlreadyExistsException(key);
    }
    return writer(key, false);
  }

  @Override
  public BlobWriter createLosable(String key) throws IOException {
    return writer(key, true);
  }

  @Override
  public BlobWriter restore(String key) throws IOException {
    return writer(key, true);
  }

  private BlobWriter writer(String key, boolean replaces) throws IOException {
    willChange(key);
    String object = ObjectNames.unique(key, log.store());
    return new UploadedBlob(
        staging,
        session,
        blob -> {
          // without a session, gc could take the object for an orphan
          try (Session own = sessionId() == 0 ? coordination.begin() : null) {
            blob.sendTo(bucket, object);
            rows.insert(
                own == null ? sessionId() : own.id(),
                key,
                new Row(object, blob.length()),
                replaces);
          }
          downloads.uploaded(object, blob::read);
        });
  }

  @Override
  public boolean createAll(SequencedMap<String, byte[]> created) throws IOException {
    return log.createAll(sessionId(), created);
  }

  @Override
  public boolean replace(String key, long before, byte @Nullable [] bytes) throws IOException {
    if (!BlobStore.isBlob(key)) {
      return log.replace(sessionId(), key, before, bytes);
    }
    if ((exists(key) ? stamp(key) : ABSENT) != before) {
      return false;
    }
    if (bytes == null) {
      delete(key);
      return true;
    }
    try (BlobWriter writer = writer(key, true)) {
      writer.write(bytes, 0, bytes.length);
      writer.commit();
    }
    return true;
  }

  @Override
  public Blob open(String key) throws IOException {
    if (!BlobStore.isBlob(key)) {
      return new MemoryBlob(key, values.read(key));
    }
    Row row = row(key);
    return downloads.open(key, row.object(), row.size());
  }

  @Override
  public @Nullable Blob openAnew(String key) throws IOException {
    Row row = row(key);
    return downloads.openAnew(key, row.object(), row.size());
  }

  private void willChange(String key) {
    if (batches != null) {
      batches.exclude(key);
    }
  }

  private @Nullable Row find(String key) throws IOException {
    return batches == null ? rows.find(key) : batches.find(key);
  }

  private Row row(String key) throws IOException {
    Row row = find(key);
    if (row == null) {
      throw new NoSuchFileException(key);
    }
    return row;
  }

  @Override
  public boolean exists(String key) throws IOException {
    return BlobStore.isBlob(key) ? find(key) != null : values.exists(key);
  }

  @Override
  public long size(String key) throws IOException {
    Long size = BlobStore.isBlob(key) ? Long.valueOf(row(key).size()) : values.size(key);
    if (size == null) {
      throw new NoSuchFileException(key);
    }
    return size;
  }

  @Override
  public long stamp(String key) throws IOException {
    Long stamp = BlobStore.isBlob(key) ? Long.valueOf(row(key).stamp()) : values.stamp(key);
    if (stamp == null) {
      throw new NoSuchFileException(key);
    }
    return stamp;
  }

  @Override
  public List<String> list(String prefix) throws IOException {
    if (BlobStore.isBlob(prefix)) {
      return rows.list(prefix);
    }
    List<String> keys = new ArrayList<>(values.list(prefix));
    if (prefix.isEmpty()) {
      keys.addAll(rows.list(prefix));
      keys.sort(null);
    }
    return keys;
  }

  @Override
  public List<String> listEnd(String prefix) throws IOException {
    return values.last(prefix);
  }

  @Override
  public void delete(String key) throws IOException {
    if (BlobStore.isBlob(key)) {
      willChange(key);
      rows.delete(sessionId(), key);
      return;
    }
    Long stamp = values.stamp(key);
    if (stamp != null) {
      log.replace(sessionId(), key, stamp, null);
    }
  }

  /** A value is visible before it is in the recovery log. A blob gets there with the next value. */
  @Override
  public void sync(String prefix) throws IOException {
    if (BlobStore.isBlob(prefix)) {
      return;
    }
    if (coordination.holdsLock()) {
      log.catchUp(false);
    } else {
      log.tryCatchUp();
    }
  }
}
