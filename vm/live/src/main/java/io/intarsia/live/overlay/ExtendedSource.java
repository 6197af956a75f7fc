package io.intarsia.live.overlay;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Zeros;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A source padded with zeros. */
record ExtendedSource(ByteSource source, long size) implements ByteSource {
  @Override
  public String description() {
    return source.description();
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    read(offset, ByteBuffer.wrap(target, targetOffset, length));
  }

  @Override
  public void read(long offset, ByteBuffer target) throws IOException {
    int length = target.remaining();
    int stored = Math.clamp(source.size() - offset, 0, length);
    if (stored > 0) {
      source.read(offset, target.slice(target.position(), stored));
    }
    Zeros.fill(target, target.position() + stored, length - stored);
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
