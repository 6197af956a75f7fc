package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.ForwardingSource;
import io.intarsia.bytes.HoleCache;
import io.intarsia.bytes.Ranges;
import java.io.IOException;

/**
 * A stored disk overlaid with the changed ranges of another disk. Only those ranges of the other
 * disk are read.
 */
public final class PatchedDisk extends ForwardingSource {
  private final ByteSource stored;
  private final ByteSource given;
  private final ChangedRanges changes;
  private final HoleCache holes;

  /** The source of a range, and the end of that range. */
  private record Part(ByteSource source, long end) {}

  public PatchedDisk(ByteSource stored, ByteSource given, ChangedRanges changes) {
    super(given);
    this.stored = stored;
    this.given = given;
    this.changes = changes;
    this.holes = new HoleCache(given.size(), this::run);
  }

  private Part part(long offset) throws IOException {
    long changed = changes.nextChanged(offset);
    long end = Math.min(size(), changed > offset ? changed : changes.nextSame(offset));
    if (end <= offset) {
      throw new IOException(
          "byte " + offset + " of " + description() + " is marked as both changed and unchanged");
    }
    return new Part(changed > offset ? stored : given, end);
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    Ranges.check(this, offset, length);
    for (int done = 0; done < length; ) {
      Part part = part(offset + done);
      int count = (int) Math.min(length - done, part.end - offset - done);
      part.source.read(offset + done, target, targetOffset + done, count);
      done += count;
    }
  }

  @Override
  public long nextData(long offset) throws IOException {
    return offset < size() && isData(offset) ? offset : holes.nextData(offset);
  }

  private boolean isData(long offset) throws IOException {
    return part(offset).source.seek(true, offset, offset + 1) == offset;
  }

  @Override
  public long nextHole(long offset) throws IOException {
    return holes.nextHole(offset);
  }

  private HoleCache.Run run(long offset) throws IOException {
    boolean isHole = !isData(offset);
    long pos = offset;
    while (pos < size()) {
      Part part = part(pos);
      long other = part.source.seek(isHole, pos, part.end);
      if (other < part.end) {
        return new HoleCache.Run(offset, other, isHole);
      }
      pos = part.end;
    }
    return new HoleCache.Run(offset, size(), isHole);
  }

  /** Both disks stay open. */
  @Override
  public void close() {}
}
