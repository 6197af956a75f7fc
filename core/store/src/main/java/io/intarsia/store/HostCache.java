package io.intarsia.store;

import io.intarsia.store.blob.BlobStore;
import java.io.Closeable;
import java.io.IOException;

/** This host's cache of a remote store. */
public interface HostCache {
  /** The most bytes that a prefill may use; the rest is reserved for ordinary reads. */
  long mostFilledBytes();

  /** Starts a prefill. Only one may run on a host at a time. */
  Filling fill() throws IOException;

  /** Caches what this process uploads, until the result is closed. */
  default Closeable cacheUploads() {
    return () -> {};
  }

  /** Prefills the cache with ranges that are retained longer than others. Thread-safe. */
  interface Filling {
    /** The raw files of the store; reading from them fills the cache. */
    BlobStore blobs();

    /** The total size of the ranges of this prefill. */
    long filledBytes();

    /** The part of {@link #filledBytes} that was not already cached. */
    long fetchedBytes();

    /** Demotes the remaining ranges of earlier prefills to ordinary cache entries. */
    void finish() throws IOException;
  }
}
