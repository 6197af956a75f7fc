package io.intarsia.mirror.read;

import io.intarsia.bytes.RangeList;
import io.intarsia.store.ServicePaths;
import io.intarsia.store.StoreFile;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.BlobWriter;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.MemoryBlob;
import io.intarsia.store.error.ReadOnlyStoreException;
import io.intarsia.store.index.IndexLayout;
import io.intarsia.store.range.Downloads;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The files of a store whose mirrored part is read from a mirror and cannot be changed.
 * Thread-safe.
 *
 * @param records null to bypass the checkpoint
 * @param local holds the files that are never mirrored, such as search indexes
 * @param scratch holds the service files that reading updates, such as the time of the last
 *     verification, until the process ends
 */
record MirrorBlobs(
    MirrorClient client,
    MetadataFiles metadata,
    @Nullable CheckpointRecords records,
    Downloads downloads,
    BlobStore local,
    BlobStore scratch)
    implements BlobStore {
  private static final String SERVICE = ServicePaths.FOLDER;
  private static final List<String> NAMES = StoreFile.mirroredNames();
  private static final List<String> FOLDERS = StoreFile.mirroredFolders();
  private static final int FEW_SERVICE_FILES = 128;
  private static final int SMALL_SERVICE_BYTES = 16 << 10;

  /** Includes a whole unit of encryption. */
  private static final int SEGMENT_END_BYTES = 17 << 10;

  private static boolean isMirrored(String path) {
    return NAMES.contains(path) || FOLDERS.stream().anyMatch(path::startsWith);
  }

  /** Where this host has a file; null if it is the mirror's. */
  private @Nullable BlobStore holder(String key) throws IOException {
    if (!isMirrored(key)) {
      return local;
    }
    return scratch.exists(key) ? scratch : null;
  }

  private BlobStore writable(String key) throws ReadOnlyStoreException {
    if (isMirrored(key)) {
      throw ReadOnlyStoreException.ofMirror(client.source().toString());
    }
    return local;
  }

  @Override
  public Blob open(String key) throws IOException {
    if (records != null && key.startsWith(RecordFile.PREFIX)) {
      return new MemoryBlob(key, records.read(key));
    }
    BlobStore holder = holder(key);
    if (holder != null) {
      return holder.open(key);
    }
    return MirrorListing.isData(key)
        ? openData(key, false)
        : new MemoryBlob(key, metadata.read(key));
  }

  @Override
  public @Nullable Blob openAnew(String key) throws IOException {
    return MirrorListing.isData(key) ? openData(key, true) : null;
  }

  private Blob openData(String key, boolean anew) throws IOException {
    long size = client.require(key).size();
    String object = new DataFiles(client).object(key, size);
    return anew ? downloads.openAnew(key, object, size) : downloads.open(key, object, size);
  }

  /** Starts to download a small index, or else the header and footer of each segment. */
  private void prefetchIndex() throws IOException {
    Map<String, MirrorSource.Listed> segments = client.list(IndexLayout.PREFIX);
    long bytes = segments.values().stream().mapToLong(MirrorSource.Listed::size).sum();
    long ends = bytes <= IndexLayout.SMALL_BYTES ? bytes : SEGMENT_END_BYTES;
    for (String key : segments.keySet()) {
      try (Blob segment = openData(key, false)) {
        long size = segment.size();
        segment.willNeed(RangeList.of(0, size).without(RangeList.of(ends, size - ends)));
      }
    }
  }

  @Override
  public boolean exists(String key) throws IOException {
    if (records != null && key.startsWith(RecordFile.PREFIX)) {
      return records.exists(key);
    }
    BlobStore holder = holder(key);
    return holder == null ? client.exists(key) : holder.exists(key);
  }

  @Override
  public long size(String key) throws IOException {
    BlobStore holder = holder(key);
    return holder == null ? client.require(key).size() : holder.size(key);
  }

  @Override
  public long stamp(String key) throws IOException {
    BlobStore holder = holder(key);
    return holder == null ? (long) client.require(key).hashCode() << 1 | 1 : holder.stamp(key);
  }

  @Override
  public List<String> list(String prefix) throws IOException {
    if (records != null && prefix.startsWith(RecordFile.PREFIX)) {
      return records.list();
    }
    if (!isMirrored(prefix)) {
      return local.list(prefix);
    }
    if (prefix.startsWith(SERVICE) && !MirrorListing.isData(prefix)) {
      // Whoever lists them reads them, but rarely needs the spare copies.
      metadata.prefetch(
          prefix, file -> prefix.equals(SERVICE) || !StoreFile.SERVICE_COPY.matches(file));
      Map<String, MirrorSource.Listed> all = new HashMap<>(client.list(SERVICE));
      all.keySet().removeIf(StoreFile.SERVICE_COPY::matches);
      if (all.size() <= FEW_SERVICE_FILES) {
        // A VM's status is spread over several folders.
        metadata.prefetch(
            SERVICE, file -> all.containsKey(file) && all.get(file).size() <= SMALL_SERVICE_BYTES);
      }
    }
    Set<String> keys = new TreeSet<>(client.list(prefix).keySet());
    keys.addAll(scratch.list(prefix));
    if (prefix.equals(StoreFile.SEGMENT.folder())) {
      prefetchIndex();
    }
    return new ArrayList<>(keys);
  }

  @Override
  public boolean replace(String key, long before, byte @Nullable [] bytes) throws IOException {
    if (!key.startsWith(SERVICE) || bytes == null) {
      return writable(key).replace(key, before, bytes);
    }
    return Blobs.stampIfPresent(this, key) == before
        && scratch.replace(key, Blobs.stampIfPresent(scratch, key), bytes);
  }

  @Override
  public BlobWriter create(String key) throws IOException {
    return writable(key).create(key);
  }

  @Override
  public BlobWriter createLosable(String key) throws IOException {
    return writable(key).createLosable(key);
  }

  @Override
  public BlobWriter restore(String key) throws IOException {
    return writable(key).restore(key);
  }

  @Override
  public void delete(String key) throws IOException {
    writable(key).delete(key);
  }

  @Override
  public void sync(String prefix) throws IOException {
    local.sync(prefix);
  }
}
