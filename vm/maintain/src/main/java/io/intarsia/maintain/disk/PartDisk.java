package io.intarsia.maintain.disk;

import io.intarsia.bytes.AbstractSource;
import io.intarsia.bytes.Ranges;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.maintain.disk.Part.Piece;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** Presents one partition or volume of a live disk as a disk. */
final class PartDisk extends AbstractSource implements WritableDisk {
  private final WritableDisk disk;
  private final List<Piece> pieces;
  private final PartUsage usage;

  /** Takes ownership of the disk, and registers with {@code usage}. */
  PartDisk(WritableDisk disk, Part part, PartUsage usage) {
    super(disk.description() + " > " + part.name(), part.length());
    this.disk = disk;
    this.pieces = part.pieces();
    this.usage = usage;
    usage.opened();
  }

  @FunctionalInterface
  private interface RangeAction {
    void run(long offset, long distance, long length) throws IOException;
  }

  private void forEachRange(long offset, long length, RangeAction action) throws IOException {
    forEachRange(
        offset,
        length,
        action,
        (_, _, _) -> {
          throw new IOException("cannot write to a disk range that belongs to LVM or RAID");
        });
  }

  private void forEachRange(long offset, long length, RangeAction action, RangeAction hidden)
      throws IOException {
    Ranges.check(this, offset, length);
    long begin = 0;
    usage.beginRequest();
    try {
      for (Piece piece : pieces) {
        long from = Math.max(offset, begin);
        long to = Math.min(offset + length, begin + piece.length());
        if (from < to) {
          (piece.isHidden() ? hidden : action)
              .run(piece.offset() + from - begin, from - offset, to - from);
        }
        begin += piece.length();
      }
    } finally {
      usage.endRequest();
    }
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    forEachRange(
        offset,
        length,
        (at, distance, count) -> disk.read(at, target, targetOffset + (int) distance, (int) count),
        (_, distance, count) ->
            Arrays.fill(
                target,
                targetOffset + (int) distance,
                targetOffset + (int) (distance + count),
                (byte) 0));
  }

  @Override
  public void write(long offset, byte[] source, int sourceOffset, int length) throws IOException {
    if (usage.credentials().isEmpty()) {
      store(offset, source, sourceOffset, length);
      return;
    }
    // A failed write would keep the guest's file system from being unmounted cleanly.
    byte[] masked = usage.credentials().apply(source, sourceOffset, sourceOffset + length);
    if (!Arrays.equals(masked, 0, length, source, sourceOffset, sourceOffset + length)) {
      usage.maskedCredential();
    }
    store(offset, masked, 0, length);
  }

  private void store(long offset, byte[] source, int sourceOffset, int length) throws IOException {
    usage.written();
    change(
        offset,
        length,
        (at, distance, count) ->
            disk.write(at, source, sourceOffset + (int) distance, (int) count));
  }

  @Override
  public void zero(long offset, long length) throws IOException {
    usage.discarded();
    change(offset, length, (at, _, count) -> disk.zero(at, count));
  }

  private void change(long offset, long length, RangeAction action) throws IOException {
    forEachRange(
        offset,
        length,
        (at, distance, count) -> {
          try {
            action.run(at, distance, count);
          } catch (IOException e) {
            usage.writeFailed(e);
            throw e;
          }
        });
  }

  @Override
  public void flush() throws IOException {
    usage.beginRequest();
    try {
      disk.flush();
    } catch (IOException e) {
      usage.writeFailed(e);
      throw e;
    } finally {
      usage.endRequest();
    }
  }

  @Override
  public void close() throws IOException {
    try {
      disk.close();
    } finally {
      usage.closed();
    }
  }
}
