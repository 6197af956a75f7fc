package io.intarsia.formats.partition;

import io.intarsia.bytes.BinarySearch;
import io.intarsia.bytes.RangeCollector;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.util.List;

/**
 * The location of a partition or volume: ascending linear, striped or unmapped segments that cover
 * it. Addresses are offsets in one address space: a disk, or all disks of an image concatenated.
 */
public final class VolumeMap {
  /** Bounds the memory of a map that is derived from others, at about 100 bytes per segment. */
  public static final int MAX_SEGMENTS = 1 << 19;

  private final List<Segment> segments;
  private final long size;

  /**
   * A segment of a volume.
   *
   * @param start first byte in the volume
   * @param length in bytes, positive
   * @param stripeBytes the stripe size; unused if there is only one area
   * @param areas the start address of each stripe's contiguous area; none if the segment is
   *     unmapped and reads as zeros
   */
  public record Segment(long start, long length, long stripeBytes, List<Long> areas) {
    public Segment {
      areas = List.copyOf(areas);
    }

    /** The length of each area. */
    public long areaBytes() {
      return areas.isEmpty() ? 0 : length / areas.size();
    }
  }

  /** A contiguous range of the address space, or an unmapped range of the volume. */
  record Run(long address, long length) {
    boolean isMapped() {
      return address >= 0;
    }
  }

  @FunctionalInterface
  public interface PlaceVisitor {
    /** A run at offset {@code from} in the volume and {@code address} in the address space. */
    void place(long from, long address, long length) throws IOException;
  }

  /** The segments must be contiguous, starting at 0. */
  public VolumeMap(List<Segment> segments) {
    this.segments = List.copyOf(segments);
    long end = 0;
    for (Segment segment : this.segments) {
      if (segment.start() != end || segment.length() <= 0) {
        throw new IllegalArgumentException("segments leave a gap at " + end);
      }
      end += segment.length();
    }
    this.size = end;
  }

  /** The map of a partition: one run of bytes. */
  public static VolumeMap of(long address, long length) {
    return length == 0
        ? new VolumeMap(List.of())
        : new VolumeMap(List.of(new Segment(0, length, length, List.of(address))));
  }

  /** Joins maps end to end; throws {@link UnsupportedException} if there are too many segments. */
  public static VolumeMap concat(List<VolumeMap> parts)
      throws MalformedException, UnsupportedException {
    VolumeMapBuilder joined = new VolumeMapBuilder();
    for (VolumeMap part : parts) {
      joined.add(part, 0, part.size);
    }
    return joined.build();
  }

  /** Interleaves maps of equal size, which must be a multiple of the stripe size. */
  public static VolumeMap striped(long stripeBytes, List<VolumeMap> columns)
      throws MalformedException, UnsupportedException {
    VolumeMapBuilder striped = new VolumeMapBuilder();
    striped.addStriped(stripeBytes, columns);
    return striped.build();
  }

  /** The map of a part; throws {@link MalformedException} if it is not inside the volume. */
  public VolumeMap slice(long offset, long length) throws MalformedException, UnsupportedException {
    VolumeMapBuilder part = new VolumeMapBuilder();
    part.add(this, offset, length);
    return part.build();
  }

  public List<Segment> segments() {
    return segments;
  }

  public long size() {
    return size;
  }

  /** Whether the volume is a single run; false if it is empty. */
  public boolean isContiguous() {
    return segments.size() == 1 && segments.getFirst().areas().size() == 1;
  }

  /** Visits the locations of a range, which must be inside the volume. Skips unmapped parts. */
  public void visit(long offset, long length, PlaceVisitor visitor) throws IOException {
    if (!Ranges.fits(offset, length, size)) {
      throw new IllegalArgumentException("a range outside the volume");
    }
    long end = offset + length;
    long pos = offset;
    while (pos < end) {
      Run run = runAt(pos);
      long bytes = Math.min(run.length(), end - pos);
      if (run.isMapped()) {
        visitor.place(pos, run.address(), bytes);
      }
      pos += bytes;
    }
  }

  /** Adds the ranges of the address space that the volume occupies. */
  public void addAreasTo(RangeCollector ranges) {
    for (Segment segment : segments) {
      segment.areas().forEach(area -> ranges.add(area, area + segment.areaBytes()));
    }
  }

  /** The ranges of the volume that lie elsewhere in another map of the same size. */
  public RangeList differences(VolumeMap other) {
    RangeList ranges = new RangeList();
    for (long pos = 0; pos < size; ) {
      Run here = runAt(pos);
      Run there = other.runAt(pos);
      long end = pos + Math.min(here.length(), there.length());
      if (here.address() != there.address()) {
        ranges.add(pos, end);
      }
      pos = end;
    }
    return ranges;
  }

  /** The contiguous run at an offset inside the volume. */
  Run runAt(long offset) {
    Segment segment = segmentAt(offset);
    long within = offset - segment.start();
    int areas = segment.areas().size();
    if (areas <= 1) {
      return new Run(
          areas == 0 ? -1 : segment.areas().getFirst() + within, segment.length() - within);
    }
    long unit = within / segment.stripeBytes();
    long inUnit = within % segment.stripeBytes();
    long area = segment.areas().get((int) (unit % areas));
    return new Run(
        area + unit / areas * segment.stripeBytes() + inUnit,
        Math.min(segment.length() - within, segment.stripeBytes() - inUnit));
  }

  Segment segmentAt(long offset) {
    return segments.get(
        BinarySearch.first(
            0,
            segments.size() - 1,
            i -> segments.get(i).start() + segments.get(i).length() > offset));
  }
}
