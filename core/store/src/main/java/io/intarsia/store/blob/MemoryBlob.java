package io.intarsia.store.blob;

import java.io.EOFException;
import java.io.IOException;

/** A blob in memory. */
public record MemoryBlob(String key, byte[] bytes) implements Blob {
  @Override
  public long size() {
    return bytes.length;
  }

  @Override
  public void read(long position, byte[] into, int offset, int length) throws IOException {
    if (position < 0 || position > bytes.length - length) {
      throw new EOFException(key + " ends unexpectedly at byte " + bytes.length);
    }
    System.arraycopy(bytes, (int) position, into, offset, length);
  }

  @Override
  public boolean isMappable() {
    return true;
  }

  @Override
  public void close() {}
}
