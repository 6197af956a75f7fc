package io.intarsia.formats.partition;

import io.intarsia.bytes.AbstractSource;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Ranges;
import java.io.IOException;
import java.util.Arrays;

/** Reads a volume from an address space, through its map. */
public final class VolumeSource extends AbstractSource {
  private final ByteSource space;
  private final VolumeMap map;

  /** Does not own {@code space}; {@code name} is appended to its description. */
  private VolumeSource(ByteSource space, String name, VolumeMap map) {
    super(space.description() + " > " + name, map.size());
    this.space = space;
    this.map = map;
  }

  /** Opens a volume, whose map must lie within {@code space}. Does not own {@code space}. */
  public static ByteSource open(ByteSource space, String name, VolumeMap map) throws IOException {
    for (VolumeMap.Segment segment : map.segments()) {
      for (long area : segment.areas()) {
        Ranges.check(space, area, segment.areaBytes());
      }
    }
    return map.isContiguous()
        ? space.slice(name, map.runAt(0).address(), map.size())
        : new VolumeSource(space, name, map);
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    Ranges.check(this, offset, length);
    for (int done = 0; done < length; ) {
      VolumeMap.Run run = map.runAt(offset + done);
      int bytes = (int) Math.min(run.length(), length - done);
      if (run.isMapped()) {
        space.read(run.address(), target, targetOffset + done, bytes);
      } else {
        Arrays.fill(target, targetOffset + done, targetOffset + done + bytes, (byte) 0);
      }
      done += bytes;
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

  private long next(boolean data, long offset) throws IOException {
    for (long pos = offset; pos < size; ) {
      VolumeMap.Run run = map.runAt(pos);
      if (run.isMapped()) {
        long end = run.address() + run.length();
        long found = space.seek(data, run.address(), end);
        if (found < end) {
          return pos + (found - run.address());
        }
      } else if (!data) {
        return pos;
      }
      pos += run.length();
    }
    return size;
  }
}
