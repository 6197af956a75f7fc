package io.intarsia.cluster.node;

import io.intarsia.cluster.CachedBlob;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Has this host keep the whole index, since it says where everything else lies: without the bucket
 * nobody could find what the caches have. Used by one thread.
 */
final class IndexFetch {
  private static final String INDEX = "index/";

  private final BlobStore blobs;
  private final DatabaseMirror known;
  private final long mostBytes;
  private final Set<String> fetched = new HashSet<>();

  /**
   * @param mostBytes a larger index is fetched by use alone
   */
  IndexFetch(BlobStore blobs, DatabaseMirror known, long mostBytes) {
    this.blobs = blobs;
    this.known = known;
    this.mostBytes = mostBytes;
  }

  /** Fetches what is new in it. */
  void run() throws IOException {
    if (known.bytes(INDEX) > mostBytes) {
      return;
    }
    List<String> keys = known.keys(INDEX);
    fetched.retainAll(keys);
    for (String key : keys) {
      if (!fetched.contains(key)) {
        try (Blob blob = blobs.open(key)) {
          if (blob instanceof CachedBlob cached) {
            cached.fetchAll();
          }
        }
        fetched.add(key);
      }
    }
  }
}
