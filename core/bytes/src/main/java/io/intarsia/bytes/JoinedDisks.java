package io.intarsia.bytes;

import java.io.IOException;
import java.util.List;

/** Several disks as one sequence of bytes, one after the other. Closing it leaves them open. */
public final class JoinedDisks extends AbstractSource {
  private final List<ByteSource> disks;
  private final long[] ends;

  /** The disks may be empty, and total less than 2^63 bytes. */
  public JoinedDisks(String description, List<ByteSource> disks) {
    super(description, disks.stream().mapToLong(ByteSource::size).sum());
    this.disks = List.copyOf(disks);
    this.ends = new long[disks.size()];
    long end = 0;
    for (int i = 0; i < ends.length; i++) {
      end = Math.addExact(end, disks.get(i).size());
      ends[i] = end;
    }
  }

  /** Joins disks; one disk is itself. */
  public static ByteSource of(List<ByteSource> disks) {
    String name = disks.isEmpty() ? "no disks" : disks.getFirst().description() + " and others";
    return disks.size() == 1 ? disks.getFirst() : new JoinedDisks(name, disks);
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    Ranges.check(this, offset, length);
    int done = 0;
    for (int disk = diskAt(offset); done < length; disk++) {
      long at = offset + done - start(disk);
      int step = (int) Math.min(length - done, disks.get(disk).size() - at);
      disks.get(disk).read(at, target, targetOffset + done, step);
      done += step;
    }
  }

  @Override
  public long nextData(long offset) throws IOException {
    long pos = offset;
    for (int disk = diskAt(offset); disk < ends.length; disk++) {
      long data = disks.get(disk).nextData(pos - start(disk)) + start(disk);
      if (data < ends[disk]) {
        return data;
      }
      pos = ends[disk];
    }
    return size();
  }

  @Override
  public long nextHole(long offset) throws IOException {
    long pos = offset;
    for (int disk = diskAt(offset); disk < ends.length; disk++) {
      long hole = disks.get(disk).nextHole(pos - start(disk)) + start(disk);
      if (hole < ends[disk]) {
        return hole;
      }
      pos = ends[disk];
    }
    return size();
  }

  /** The index of the disk that holds the byte; the number of disks if it is past the end. */
  private int diskAt(long offset) {
    return BinarySearch.first(0, ends.length, disk -> ends[disk] > offset);
  }

  private long start(int disk) {
    return disk == 0 ? 0 : ends[disk - 1];
  }
}
