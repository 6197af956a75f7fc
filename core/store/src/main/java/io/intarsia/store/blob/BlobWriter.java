package io.intarsia.store.blob;

import java.io.Closeable;
import java.io.IOException;

/** Writes one blob. Not thread-safe. */
public interface BlobWriter extends Closeable {
  void write(byte[] bytes, int offset, int length) throws IOException;

  /** Bytes appended so far. */
  long length();

  /** Whether a key rotation has outdated this pack's key, so that new data belongs in another. */
  default boolean hasOldKey() throws IOException {
    return false;
  }

  /** Syncs the blob, publishes it under its key, and syncs that too. */
  void commit() throws IOException;

  /** Discards the blob unless it was committed. */
  @Override
  void close() throws IOException;
}
