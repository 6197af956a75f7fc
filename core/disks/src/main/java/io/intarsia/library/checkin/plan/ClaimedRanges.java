package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.table.LongColumn;

/**
 * The disk ranges that contents claim, stored in columns at up to 28 bytes per claim. Until they
 * are settled, the claims of each content are adjacent and sorted by file offset.
 */
public sealed class ClaimedRanges permits OwnedRanges {
  private final LongColumn disk = new LongColumn();
  private final LongColumn file = new LongColumn();
  private final LongColumn length = new LongColumn();
  private final LongColumn content = new LongColumn();

  ClaimedRanges() {}

  void add(int contentIndex, long fileOffset, long diskOffset, long bytes) {
    disk.add(diskOffset);
    file.add(fileOffset);
    length.add(bytes);
    content.add(contentIndex);
  }

  /** Extends the last claim. */
  void extendLast(long bytes) {
    length.set(size() - 1, length(size() - 1) + bytes);
  }

  public int size() {
    return disk.size();
  }

  /** First byte on the disk. */
  public long disk(int i) {
    return disk.get(i);
  }

  /** First byte in the content. */
  public long file(int i) {
    return file.get(i);
  }

  public long length(int i) {
    return length.get(i);
  }

  public int content(int i) {
    return content.getInt(i);
  }

  /** Whether two claims are equal, regardless of their contents. */
  boolean same(int a, int b) {
    return disk.get(a) == disk.get(b)
        && file.get(a) == file.get(b)
        && length.get(a) == length.get(b);
  }

  /** Removes file ranges from the claims of the last content, which begin at {@code first}. */
  void remove(int first, RangeList fileRanges) {
    ClaimedRanges kept = new ClaimedRanges();
    for (int i = first; i < size(); i++) {
      long end = file(i) + length(i);
      for (long pos = fileRanges.nextOutside(file(i)); pos < end; ) {
        long stop = fileRanges.next(pos, end);
        kept.add(content(i), pos, disk(i) + pos - file(i), stop - pos);
        pos = fileRanges.nextOutside(stop);
      }
    }
    truncate(first);
    for (int i = 0; i < kept.size(); i++) {
      add(kept.content(i), kept.file(i), kept.disk(i), kept.length(i));
    }
  }

  void truncate(int newSize) {
    disk.truncate(newSize);
    file.truncate(newSize);
    length.truncate(newSize);
    content.truncate(newSize);
  }

  /** Claim numbers sorted by disk offset, ties by claim number. */
  int[] byDiskOffset() {
    int size = size();
    int[] order = new int[size];
    for (int i = 0; i < size; i++) {
      order[i] = i;
    }
    mergeSort(order, new int[size], 0, size);
    return order;
  }

  private void mergeSort(int[] order, int[] spare, int from, int to) {
    if (to - from < 2) {
      return;
    }
    int middle = (from + to) >>> 1;
    mergeSort(order, spare, from, middle);
    mergeSort(order, spare, middle, to);
    if (disk.get(order[middle - 1]) <= disk.get(order[middle])) {
      return;
    }
    System.arraycopy(order, from, spare, from, to - from);
    int left = from;
    int right = middle;
    for (int i = from; i < to; i++) {
      boolean takeLeft =
          right >= to || (left < middle && disk.get(spare[left]) <= disk.get(spare[right]));
      order[i] = takeLeft ? spare[left++] : spare[right++];
    }
  }
}
