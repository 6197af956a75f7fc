package io.intarsia.bytes;

import java.io.IOException;

/** Bytes in memory. The array is not copied and must not change. */
public final class MemorySource extends AbstractSource {
  private final byte[] bytes;

  public MemorySource(String description, byte[] bytes) {
    super(description, bytes.length);
    this.bytes = bytes;
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    Ranges.check(this, offset, length);
    System.arraycopy(bytes, (int) offset, target, targetOffset, length);
  }
}
