package io.intarsia.store;

import io.intarsia.store.blob.BlobStore;
import java.io.IOException;

/** What this host keeps of a store that lies elsewhere. */
public interface HostCache {
  /** Bytes that a filling may take; the rest stays for what is read. */
  long mostFilledBytes();

  /** Begins a filling. One at a time may run on a host. */
  Filling fill() throws IOException;

  /** Puts ranges into the cache that stay there longer than others. Thread-safe. */
  interface Filling {
    /** The files of the store as they are. What is read of them is filled. */
    BlobStore blobs();

    /** What the ranges of this filling take. */
    long filledBytes();

    /** Bytes of those that the cache did not have. */
    long fetchedBytes();

    /** Makes the other ranges of earlier fillings ordinary ones. */
    void finish() throws IOException;
  }
}
