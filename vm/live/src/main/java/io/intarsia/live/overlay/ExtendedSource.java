package io.intarsia.live.overlay;

import io.intarsia.bytes.ByteSource;
import java.io.IOException;
import java.util.Arrays;

/** A source padded with zeros. */
record ExtendedSource(ByteSource source, long size) implements ByteSource {
  @Override
  public String description() {
    return source.description();
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    int stored = Math.clamp(source.size() - offset, 0, length);
    if (stored > 0) {
      source.read(offset, target, targetOffset, stored);
    }
    Arrays.fill(target, targetOffset + stored, targetOffset + length, (byte) 0);
  }

  @Override
  public long nextData(long offset) throws IOException {
    long found = offset < source.size() ? source.nextData(offset) : source.size();
    return found < source.size() ? found : size;
  }

  @Override
  public long nextHole(long offset) throws IOException {
    return offset < source.size() ? source.nextHole(offset) : offset;
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
