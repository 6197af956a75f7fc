package io.intarsia.store.blob;

import io.intarsia.bytes.RangeList;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/** An open blob. Thread-safe. */
public interface Blob extends Closeable {
  long size() throws IOException;

  /**
   * Reads {@code length} bytes at {@code position}.
   *
   * @throws java.io.EOFException if the blob ends before
   * @throws io.intarsia.store.error.UnreadableException if the disk cannot read it
   */
  void read(long position, byte[] into, int offset, int length) throws IOException;

  /** Whether each read may take a network request. */
  default boolean isRemote() {
    return false;
  }

  /**
   * Starts to fetch ranges that will be read soon: into the kernel's page cache, or the download
   * cache. It continues after close. Errors are left to the reads.
   */
  default void willNeed(RangeList ranges) {}

  /** Like {@link #willNeed}, if the bytes around the ranges will probably not be read. */
  default void willNeedOnly(RangeList ranges) {
    willNeed(ranges);
  }

  /** Waits for the downloads announced so far. Unlike a read, this does not give them priority. */
  default void awaitDownloads() throws IOException {}

  /** Whether {@link #map} can return large ranges without allocating memory. */
  default boolean isMappable() {
    return false;
  }

  /**
   * Returns a read-only buffer, memory-mapped if worthwhile, that stays valid after close.
   *
   * @throws IOException also if the range exceeds the blob
   */
  default ByteBuffer map(long position, int length) throws IOException {
    byte[] copy = new byte[length];
    read(position, copy, 0, length);
    return ByteBuffer.wrap(copy).asReadOnlyBuffer();
  }
}
