package io.intarsia.formats.partition;

import io.intarsia.bytes.BinarySearch;
import io.intarsia.bytes.Ranges;
import java.io.IOException;
import java.util.List;

/**
 * The location of a partition or volume: ascending linear or striped segments that cover it.
 * Addresses are offsets in one address space: a disk, or all disks of an image concatenated.
 */
public final class VolumeMap {
  private final List<Segment> segments;
  private final long size;

  /**
   * A segment of a volume.
   *
   * @param start first byte in the volume
   * @param length in bytes, positive
   * @param stripeBytes the stripe size; unused if there is only one area
   * @param areas the start address of each stripe's contiguous area
   */
  public record Segment(long start, long length, long stripeBytes, List<Long> areas) {
    public Segment {
      areas = List.copyOf(areas);
    }

    /** The length of each area. */
    public long areaBytes() {
      return length / areas.size();
    }
  }

  /** A contiguous range of the address space. */
  record Run(long address, long length) {}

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
      if (segment.start() != end || segment.length() <= 0 || segment.areas().isEmpty()) {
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

  /** Visits the locations of a range, which must be inside the volume. */
  public void visit(long offset, long length, PlaceVisitor visitor) throws IOException {
    if (!Ranges.fits(offset, length, size)) {
      throw new IllegalArgumentException("a range outside the volume");
    }
    long end = offset + length;
    long pos = offset;
    while (pos < end) {
      Run run = runAt(pos);
      long bytes = Math.min(run.length(), end - pos);
      visitor.place(pos, run.address(), bytes);
      pos += bytes;
    }
  }

  /** The contiguous run at an offset inside the volume. */
  Run runAt(long offset) {
    Segment segment = segments.get(segmentAt(offset));
    long within = offset - segment.start();
    int areas = segment.areas().size();
    if (areas == 1) {
      return new Run(segment.areas().getFirst() + within, segment.length() - within);
    }
    long unit = within / segment.stripeBytes();
    long inUnit = within % segment.stripeBytes();
    long area = segment.areas().get((int) (unit % areas));
    return new Run(
        area + unit / areas * segment.stripeBytes() + inUnit,
        Math.min(segment.length() - within, segment.stripeBytes() - inUnit));
  }

  private int segmentAt(long offset) {
    return BinarySearch.first(
        0, segments.size() - 1, i -> segments.get(i).start() + segments.get(i).length() > offset);
  }
}
