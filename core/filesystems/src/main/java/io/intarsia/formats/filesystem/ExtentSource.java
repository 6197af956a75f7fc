package io.intarsia.formats.filesystem;

import io.intarsia.bytes.AbstractSource;
import io.intarsia.bytes.BinarySearch;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.util.Arrays;

/** A file that consists of plain and zero extents. Uses three longs per extent. */
public final class ExtentSource extends AbstractSource {
  /** At 24 bytes each, 96 MiB; fragmented files of terabytes have fewer. */
  private static final int MAX_EXTENTS = 4 << 20;

  private final ByteSource disk;
  private int pieces;
  private long[] starts = new long[4];
  private long[] ends = new long[4];
  private long[] diskOffsets = new long[4];

  private ExtentSource(ByteSource disk, String description, long size) {
    super(description, size);
    this.disk = disk;
  }

  /**
   * Builds a file from extents, none of them {@link Extent.Kind#ELSEWHERE}. The disk stays open.
   *
   * @throws UnsupportedException if there are more than four million extents
   */
  public static ExtentSource of(
      ByteSource disk, String description, long size, IoConsumer<FileSystem.ExtentVisitor> pieces)
      throws IOException {
    ExtentSource source = new ExtentSource(disk, description, size);
    pieces.accept(source::add);
    return source;
  }

  private void add(Extent extent) throws UnsupportedException {
    if (extent.kind() == Extent.Kind.ZERO) {
      return;
    }
    if (extent.kind() == Extent.Kind.ELSEWHERE) {
      throw new IllegalArgumentException(description + ": not in place: " + extent);
    }
    if (pieces == MAX_EXTENTS) {
      throw new UnsupportedException(description, "too many extents (limit " + MAX_EXTENTS + ")");
    }
    if (pieces == starts.length) {
      starts = Arrays.copyOf(starts, 2 * pieces);
      ends = Arrays.copyOf(ends, 2 * pieces);
      diskOffsets = Arrays.copyOf(diskOffsets, 2 * pieces);
    }
    starts[pieces] = extent.fileOffset();
    ends[pieces] = extent.fileOffset() + extent.length();
    diskOffsets[pieces] = extent.diskOffset();
    pieces++;
  }

  /** The first extent that ends after {@code offset}; {@code pieces} when there is none. */
  private int extentAt(long offset) {
    return BinarySearch.first(0, pieces, i -> ends[i] > offset);
  }

  /** The disk offset of a byte of the file, or -1 in a hole. */
  public long diskOffsetOf(long offset) {
    int index = extentAt(offset);
    return index < pieces && starts[index] <= offset
        ? diskOffsets[index] + (offset - starts[index])
        : -1;
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    Ranges.check(this, offset, length);
    long end = offset + length;
    long done = offset;
    for (int index = extentAt(offset); index < pieces && starts[index] < end; index++) {
      long from = Math.max(done, starts[index]);
      long to = Math.min(end, ends[index]);
      int at = targetOffset + (int) (from - offset);
      Arrays.fill(target, targetOffset + (int) (done - offset), at, (byte) 0);
      disk.read(diskOffsets[index] + (from - starts[index]), target, at, (int) (to - from));
      done = to;
    }
    Arrays.fill(target, targetOffset + (int) (done - offset), targetOffset + length, (byte) 0);
  }

  @Override
  public long nextData(long offset) {
    int index = extentAt(offset);
    return index < pieces ? Math.max(offset, starts[index]) : size;
  }

  @Override
  public long nextHole(long offset) {
    int index = extentAt(offset);
    if (index == pieces || offset < starts[index]) {
      return Math.min(offset, size);
    }
    while (index + 1 < pieces && starts[index + 1] == ends[index]) {
      index++;
    }
    return ends[index];
  }
}
