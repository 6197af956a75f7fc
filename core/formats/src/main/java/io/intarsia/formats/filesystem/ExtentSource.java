package io.intarsia.formats.filesystem;

import io.intarsia.bytes.AbstractSource;
import io.intarsia.bytes.BinarySearch;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.util.Arrays;

/** The bytes of a file all of whose pieces are in place or zeros. Holds three longs a piece. */
public final class ExtentSource extends AbstractSource {
  /** At 24 bytes each, 96 MiB; fragmented files of terabytes have fewer. */
  private static final int MAX_PIECES = 4 << 20;

  private final ByteSource disk;
  private int pieces;
  private long[] starts = new long[4];
  private long[] ends = new long[4];
  private long[] places = new long[4];

  private ExtentSource(ByteSource disk, String description, long size) {
    super(description, size);
    this.disk = disk;
  }

  @FunctionalInterface
  public interface Pieces {
    void visit(FileSystem.ExtentVisitor visitor) throws IOException;
  }

  /**
   * Builds a file from extents, none of them {@link Extent.Kind#ELSEWHERE}. The disk stays open.
   *
   * @throws UnsupportedException if there are more than four million extents
   */
  public static ExtentSource of(ByteSource disk, String description, long size, Pieces pieces)
      throws IOException {
    ExtentSource source = new ExtentSource(disk, description, size);
    pieces.visit(source::add);
    return source;
  }

  private void add(Extent extent) throws UnsupportedException {
    if (extent.kind() == Extent.Kind.ZERO) {
      return;
    }
    if (extent.kind() == Extent.Kind.ELSEWHERE) {
      throw new IllegalArgumentException(description + ": not in place: " + extent);
    }
    if (pieces == MAX_PIECES) {
      throw new UnsupportedException(description, "too many extents (limit " + MAX_PIECES + ")");
    }
    if (pieces == starts.length) {
      starts = Arrays.copyOf(starts, 2 * pieces);
      ends = Arrays.copyOf(ends, 2 * pieces);
      places = Arrays.copyOf(places, 2 * pieces);
    }
    starts[pieces] = extent.fileOffset();
    ends[pieces] = extent.fileOffset() + extent.length();
    places[pieces] = extent.diskOffset();
    pieces++;
  }

  /** The first piece that ends after {@code offset}; {@code pieces} when there is none. */
  private int pieceAt(long offset) {
    return BinarySearch.first(0, pieces, i -> ends[i] > offset);
  }

  /** Where a byte of the file is on the disk, or -1 in a hole. */
  public long place(long offset) {
    int piece = pieceAt(offset);
    return piece < pieces && starts[piece] <= offset
        ? places[piece] + (offset - starts[piece])
        : -1;
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    Ranges.check(this, offset, length);
    long end = offset + length;
    long done = offset;
    for (int piece = pieceAt(offset); piece < pieces && starts[piece] < end; piece++) {
      long from = Math.max(done, starts[piece]);
      long to = Math.min(end, ends[piece]);
      int at = targetOffset + (int) (from - offset);
      Arrays.fill(target, targetOffset + (int) (done - offset), at, (byte) 0);
      disk.read(places[piece] + (from - starts[piece]), target, at, (int) (to - from));
      done = to;
    }
    Arrays.fill(target, targetOffset + (int) (done - offset), targetOffset + length, (byte) 0);
  }

  @Override
  public long nextData(long offset) {
    int piece = pieceAt(offset);
    return piece < pieces ? Math.max(offset, starts[piece]) : size;
  }

  @Override
  public long nextHole(long offset) {
    int piece = pieceAt(offset);
    if (piece == pieces || offset < starts[piece]) {
      return Math.min(offset, size);
    }
    while (piece + 1 < pieces && starts[piece + 1] == ends[piece]) {
      piece++;
    }
    return ends[piece];
  }
}
