package io.intarsia.bytes;

import java.io.IOException;

/** A part of another source, which stays open when this one is closed. */
final class SlicedSource extends AbstractSource {
  private final ByteSource whole;
  private final long start;

  SlicedSource(ByteSource whole, String name, long start, long size) throws OutOfRangeException {
    super(whole.description() + " > " + name, size);
    Ranges.check(whole, start, size);
    this.whole = whole;
    this.start = start;
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    Ranges.check(this, offset, length);
    whole.read(start + offset, target, targetOffset, length);
  }

  @Override
  public long nextData(long offset) throws IOException {
    return Math.min(size, whole.nextData(start + offset) - start);
  }

  @Override
  public long nextHole(long offset) throws IOException {
    return Math.min(size, whole.nextHole(start + offset) - start);
  }
}
