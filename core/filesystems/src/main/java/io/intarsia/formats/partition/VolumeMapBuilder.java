package io.intarsia.formats.partition;

import io.intarsia.bytes.Ranges;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.partition.VolumeMap.Segment;
import java.util.ArrayList;
import java.util.List;

/**
 * Composes a map from parts of other maps, in volume order. Invalid ranges cause a {@link
 * MalformedException}, and more than {@link VolumeMap#MAX_SEGMENTS} an {@link
 * UnsupportedException}.
 */
public final class VolumeMapBuilder {
  private static final String WHERE = "volume";
  private static final long MAX_BYTES = Long.MAX_VALUE / 2;

  private final List<Segment> segments = new ArrayList<>();
  private long size;
  private long fragments;

  /** The bytes added so far. */
  public long size() {
    return size;
  }

  /** The contiguous and unmapped areas added so far. */
  public long fragments() {
    return fragments;
  }

  public VolumeMap build() {
    return new VolumeMap(segments);
  }

  /** Appends a range that reads as zeros. */
  public void addUnmapped(long length) throws MalformedException, UnsupportedException {
    append(length, length, List.of());
  }

  /** Appends a range of another volume. Whole rows of its stripes stay one segment. */
  public void add(VolumeMap map, long offset, long length)
      throws MalformedException, UnsupportedException {
    if (!Ranges.fits(offset, length, map.size())) {
      throw new MalformedException(WHERE, "a segment extends beyond the device that holds it");
    }
    long end = offset + length;
    for (long pos = offset; pos < end; ) {
      Segment segment = map.segmentAt(pos);
      int columns = segment.areas().size();
      long within = pos - segment.start();
      long row = segment.stripeBytes() * columns;
      long bytes = Math.min(end - pos, segment.length() - within);
      if (columns > 1 && within % row == 0 && bytes >= row) {
        bytes -= bytes % row;
        append(
            bytes,
            segment.stripeBytes(),
            segment.areas().stream().map(area -> area + within / columns).toList());
      } else {
        VolumeMap.Run run = map.runAt(pos);
        bytes = Math.min(bytes, run.length());
        append(bytes, bytes, run.isMapped() ? List.of(run.address()) : List.of());
      }
      pos += bytes;
    }
  }

  /** Appends volumes of equal size, interleaved in stripes. */
  public void addStriped(long stripeBytes, List<VolumeMap> columns)
      throws MalformedException, UnsupportedException {
    long each = columns.isEmpty() ? 0 : columns.getFirst().size();
    if (stripeBytes <= 0
        || each == 0
        || each % stripeBytes != 0
        || each > MAX_BYTES / columns.size()
        || columns.stream().anyMatch(column -> column.size() != each)) {
      throw new MalformedException(WHERE, "a segment's length does not match its stripes");
    }
    if (columns.size() == 1) {
      add(columns.getFirst(), 0, each);
    } else if (columns.stream().allMatch(VolumeMap::isContiguous)) {
      append(
          each * columns.size(),
          stripeBytes,
          columns.stream().map(column -> column.runAt(0).address()).toList());
    } else {
      for (long offset = 0; offset < each; offset += stripeBytes) {
        for (VolumeMap column : columns) {
          add(column, offset, stripeBytes);
        }
      }
    }
  }

  private void append(long length, long stripeBytes, List<Long> areas)
      throws MalformedException, UnsupportedException {
    if (!Ranges.fits(size, length, MAX_BYTES)) {
      throw new MalformedException(WHERE, "invalid volume size");
    }
    if (length > 0) {
      fragments += Math.max(1, areas.size());
      if (fragments > VolumeMap.MAX_SEGMENTS) {
        throw new UnsupportedException(
            WHERE, "the volume has more than " + VolumeMap.MAX_SEGMENTS + " fragments");
      }
      segments.add(new Segment(size, length, stripeBytes, areas));
      size += length;
    }
  }
}
