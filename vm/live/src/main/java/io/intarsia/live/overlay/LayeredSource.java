package io.intarsia.live.overlay;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Ranges;
import java.io.IOException;

/**
 * A layer combined with the layers below it. Reads need no lock: bits are set after the data is
 * written and never cleared, and lower layers are immutable. A racing read sees old or new bytes.
 */
final class LayeredSource implements ByteSource {
  private final Layer layer;
  private final ByteSource below;

  LayeredSource(Layer layer, ByteSource below) {
    this.layer = layer;
    this.below = below;
  }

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
    long end = offset + length;
    for (long at = offset; at < end; ) {
      int to = targetOffset + (int) (at - offset);
      long next = layer.next(true, at, end);
      if (next > at) {
        below.read(at, target, to, (int) (next - at));
      } else {
        next = layer.next(false, at, end);
        layer.read(at, target, to, (int) (next - at));
      }
      at = next;
    }
  }

  @Override
  public long nextData(long offset) throws IOException {
    return next(true, offset);
  }

  @Override
  public long nextHole(long offset) throws IOException {
    return next(false, offset);
  }

  /** Queries each source again only once its last answer has been passed. */
  private long next(boolean data, long offset) throws IOException {
    Ranges.check(this, offset, 0);
    long inLayer = -1;
    long inBelow = -1;
    for (long at = offset; at < size(); ) {
      long end = layer.next(true, at);
      long found;
      if (end > at) {
        inBelow = inBelow >= at ? inBelow : data ? below.nextData(at) : below.nextHole(at);
        found = inBelow;
      } else {
        end = layer.next(false, at);
        inLayer = inLayer >= at ? inLayer : layer.nextInBlocks(data, at);
        found = inLayer;
      }
      if (found < end) {
        return found;
      }
      at = end;
    }
    return size();
  }

  /** Closes nothing: layers and base belong to the disk. */
  @Override
  public void close() {}
}
