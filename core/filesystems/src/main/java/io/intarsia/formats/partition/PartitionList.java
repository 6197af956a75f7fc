package io.intarsia.formats.partition;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects a table's entries, truncates them to the disk, and records their defects. */
final class PartitionList {
  private final long diskSize;
  private final List<Partition> partitions = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private long neededBytes;

  PartitionList(long diskSize) {
    this.diskSize = diskSize;
  }

  /** Records that the table refers to bytes up to this offset. */
  void needs(long end) {
    neededBytes = Math.max(neededBytes, end);
  }

  void problem(String sentence) {
    problems.add(sentence);
  }

  /** Adds an entry. Offset and length are non-negative bytes; their sum must fit in a long. */
  void add(
      int number,
      long offset,
      long length,
      String type,
      @Nullable String uuid,
      @Nullable String label) {
    long end = offset + length;
    needs(end);
    if (offset >= diskSize) {
      problem("Partition " + number + " lies beyond the end of the disk and was ignored.");
      return;
    }
    if (end > diskSize) {
      problem("Partition " + number + " extends past the end of the disk and was truncated.");
      end = diskSize;
    }
    if (end > offset) {
      partitions.add(new Partition(number, offset, end - offset, type, uuid, label));
    }
  }

  /** The table's sector size is 0 if unknown. */
  PartitionTable toTable(String scheme, int sectorBytes) {
    partitions.sort(
        Comparator.comparingLong(Partition::offset).thenComparingInt(Partition::number));
    noteOverlaps();
    return new PartitionTable(scheme, partitions, problems, sectorBytes, neededBytes);
  }

  private void noteOverlaps() {
    Partition furthest = null;
    for (Partition partition : partitions) {
      if (furthest != null && partition.offset() < furthest.offset() + furthest.length()) {
        problem("Partitions " + furthest.number() + " and " + partition.number() + " overlap.");
      }
      if (furthest == null
          || partition.offset() + partition.length() > furthest.offset() + furthest.length()) {
        furthest = partition;
      }
    }
  }
}
