package io.intarsia.live.overlay;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Ranges;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A layer combined with the layers below it. Reads need no lock: bits are set after the data is
 * written and never cleared, and lower layers are immutable. A racing read sees old or new bytes.
 */
record LayeredSource(Layer layer, ByteSource below) implements ByteSource {
  @Override
  public long size() {
    return layer.size();
  }

  @Override
  public String description() {
    return below.description();
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    read(offset, ByteBuffer.wrap(target, targetOffset, length));
  }

  @Override
  public void read(long offset, ByteBuffer target) throws IOException {
    int length = target.remaining();
    long end = offset + length;
    for (long at = offset; at < end; ) {
      int to = target.position() + (int) (at - offset);
      long next = layer.next(true, at, end);
      if (next > at) {
        below.read(at, target.slice(to, (int) (next - at)));
      } else {
        next = layer.next(false, at, end);
        layer.read(at, target.slice(to, (int) (next - at)));
      }
      at = next;
    }
  }

  @Override
  public long nextData(long offset) throws IOException {
    return seek(true, offset, size());
  }

  @Override
  public long nextHole(long offset) throws IOException {
    return seek(false, offset, size());
  }

  /** Skips a run without a query if the last answer of its source lies beyond it. */
  @Override
  public long seek(boolean data, long offset, long end) throws IOException {
    Ranges.check(this, offset, 0);
    long limit = Math.clamp(end, offset, size());
    long inLayer = -1;
    long inBelow = -1;
    for (long at = offset; at < limit; ) {
      long runEnd = layer.next(true, at, limit);
      long found;
      if (runEnd > at) {
        inBelow = inBelow >= runEnd ? inBelow : below.seek(data, at, runEnd);
        found = inBelow;
      } else {
        runEnd = layer.next(false, at, limit);
        inLayer = inLayer >= runEnd ? inLayer : layer.nextInBlocks(data, at);
        found = inLayer;
      }
      if (found < runEnd) {
        return found;
      }
      at = runEnd;
    }
    return limit;
  }

  /** Closes nothing: layers and base belong to the disk. */
  @Override
  public void close() {}
}
