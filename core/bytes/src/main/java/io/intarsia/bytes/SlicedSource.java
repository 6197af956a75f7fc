package io.intarsia.bytes;

import java.io.IOException;

/** A part of another source, which stays open when this one is closed. */
public final class SlicedSource extends AbstractSource {
  private final ByteSource whole;
  private final long start;

  SlicedSource(ByteSource whole, String name, long start, long size) throws OutOfRangeException {
    super(whole.description() + " > " + name, size);
    Ranges.check(whole, start, size);
    this.whole = whole;
    this.start = start;
  }

  /** Where {@code part} starts in {@code whole}, or -1 unless it is a slice of it. */
  public static long startIn(ByteSource whole, ByteSource part) {
    return part instanceof SlicedSource slice && slice.whole.equals(whole) ? slice.start : -1;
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
