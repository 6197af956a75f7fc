package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.table.LongColumn;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.Inode;
import java.io.IOException;

/** Where the data of one file comes from, for finding what it shares with another file. */
public final class FileLayout {
  /** At 40 bytes each, at most 80 MiB. Further extents count as not shared. */
  private static final int MAX_EXTENTS = 2 << 20;

  private static final long PLAIN = -1;
  private static final long UNKNOWN = -2;
  private static final long SPREAD = 0x9E3779B97F4A7C15L;

  private final long size;
  private final LongColumn start = new LongColumn();
  private final LongColumn end = new LongColumn();

  /** The disk offset of compressed data, {@link #PLAIN} or {@link #UNKNOWN}. */
  private final LongColumn source = new LongColumn();

  /** The length of compressed data in the upper half, and its format in the lower. */
  private final LongColumn format = new LongColumn();

  /** Turns a file offset into an offset on the disk, or in the decompressed data. */
  private final LongColumn shift = new LongColumn();

  private long extents;
  private boolean isIndirect;

  /**
   * The ranges in which two files are equal.
   *
   * @param dataBytes their size without holes
   */
  public record Overlap(RangeList ranges, long dataBytes) {}

  FileLayout(long size) {
    this.size = size;
  }

  public static FileLayout read(FileSystem fs, Inode file) throws IOException {
    FileLayout layout = new FileLayout(file.size());
    fs.extents(file, layout::add);
    return layout;
  }

  void add(Extent extent) {
    extents++;
    isIndirect |= extent.kind() == Extent.Kind.ELSEWHERE;
    if (extent.kind() == Extent.Kind.ZERO || count() > MAX_EXTENTS) {
      return;
    }
    long from = extent.fileOffset();
    long to = from + extent.length();
    Extent.Encoded encoded = extent.encoded();
    if (count() == MAX_EXTENTS) {
      add(from, size, UNKNOWN, 0, 0);
    } else if (encoded != null) {
      long both =
          (long) encoded.length() << Integer.SIZE | Integer.toUnsignedLong(encoded.format());
      add(from, to, encoded.diskOffset(), both, encoded.skip() - from);
    } else {
      add(
          from,
          to,
          extent.kind() == Extent.Kind.PLAIN ? PLAIN : UNKNOWN,
          0,
          extent.diskOffset() - from);
    }
  }

  private void add(long from, long to, long newSource, long newFormat, long newShift) {
    start.add(from);
    end.add(to);
    source.add(newSource);
    format.add(newFormat);
    shift.add(newShift);
  }

  /** Whether the file must be read through its file system. */
  public boolean isIndirect() {
    return isIndirect;
  }

  /** The number of extents that were read, with or without data. */
  long extents() {
    return extents;
  }

  int count() {
    return start.size();
  }

  long length(int extent) {
    return end.get(extent) - start.get(extent);
  }

  /** A hash that all parts of a split extent keep; negative if the extent cannot be shared. */
  long key(int extent) {
    return source.get(extent) == UNKNOWN
        ? -1
        : (source.get(extent) * SPREAD + shift.get(extent)) & Long.MAX_VALUE;
  }

  /** Compares two files. An extent that overlaps a {@code changed} range is not common. */
  public Overlap commonWith(FileLayout other, RangeList changed) {
    RangeList ranges = new RangeList();
    long dataBytes = 0;
    int mine = 0;
    int theirs = 0;
    long limit = Math.min(size, other.size);
    for (long pos = 0; pos < limit; ) {
      mine = firstEndingAfter(mine, pos);
      theirs = other.firstEndingAfter(theirs, pos);
      long to = Math.min(limit, Math.min(boundary(mine, pos), other.boundary(theirs, pos)));
      boolean isData = covers(mine, pos);
      if (isData == other.covers(theirs, pos)
          && (!isData || (isSame(mine, other, theirs) && !overlaps(mine, pos, to, changed)))) {
        ranges.add(pos, to);
        dataBytes += isData ? to - pos : 0;
      }
      pos = to;
    }
    return new Overlap(ranges, dataBytes);
  }

  private int firstEndingAfter(int first, long offset) {
    int extent = first;
    while (extent < count() && end.get(extent) <= offset) {
      extent++;
    }
    return extent;
  }

  private boolean covers(int extent, long offset) {
    return extent < count() && start.get(extent) <= offset;
  }

  private long boundary(int extent, long offset) {
    return extent == count() ? size : (covers(extent, offset) ? end : start).get(extent);
  }

  private boolean isSame(int mine, FileLayout other, int theirs) {
    return source.get(mine) != UNKNOWN
        && source.get(mine) == other.source.get(theirs)
        && format.get(mine) == other.format.get(theirs)
        && shift.get(mine) == other.shift.get(theirs);
  }

  private boolean overlaps(int extent, long from, long to, RangeList disk) {
    long at = source.get(extent);
    return at == PLAIN
        ? disk.overlaps(from + shift.get(extent), to + shift.get(extent))
        : disk.overlaps(at, at + (format.get(extent) >>> Integer.SIZE));
  }
}
