package io.intarsia.cluster;

import io.intarsia.store.blob.Blob;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A small value, in memory. */
public record ValueBlob(String key, byte[] bytes) implements Blob {
  @Override
  public long size() {
    return bytes.length;
  }

  @Override
  public void read(long position, byte[] into, int offset, int length) throws IOException {
    if (position < 0 || position > bytes.length - length) {
      throw new EOFException(key + " ends at byte " + bytes.length);
    }
    System.arraycopy(bytes, (int) position, into, offset, length);
  }

  @Override
  public boolean isMappable() {
    return true;
  }

  @Override
  public ByteBuffer map(long position, int length) throws IOException {
    byte[] copy = new byte[length];
    read(position, copy, 0, length);
    return ByteBuffer.wrap(copy).asReadOnlyBuffer();
  }

  @Override
  public void close() {}
}
