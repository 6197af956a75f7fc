package io.intarsia.formats.partition;

import java.util.ArrayList;
import java.util.List;

/**
 * A parsed partition table.
 *
 * @param scheme {@code gpt}, {@code mbr} or {@code none}
 * @param partitions by offset; with scheme {@code none} the one partition 0 that covers the disk
 *     (none for an empty disk)
 * @param problems the table's defects, one sentence each; empty if it is valid
 * @param sectorBytes the sector size that the table uses; 0 without a table
 * @param neededBytes where the last partition ends according to the table, which may be past the
 *     end of the disk; 0 without a table
 */
public record PartitionTable(
    String scheme,
    List<Partition> partitions,
    List<String> problems,
    int sectorBytes,
    long neededBytes) {
  public PartitionTable {
    partitions = List.copyOf(partitions);
    problems = List.copyOf(problems);
  }

  public PartitionTable(
      String scheme, List<Partition> partitions, List<String> problems, int sectorBytes) {
    this(scheme, partitions, problems, sectorBytes, 0);
  }

  /** Whether it has partitions other than the whole disk. */
  public boolean hasPartitions() {
    return partitions.stream().anyMatch(each -> each.number() != 0);
  }

  /**
   * Whether an offset belongs to a partition. A table that exceeds its disk covers nothing, because
   * it may be that of a larger array.
   */
  public boolean covers(long offset, long diskBytes) {
    return neededBytes <= diskBytes
        && partitions.stream()
            .anyMatch(each -> each.offset() <= offset && offset < each.offset() + each.length());
  }

  /** Lists the whole disk as partition 0, before the others. */
  public PartitionTable withWholeDisk(long diskBytes) {
    List<Partition> all = new ArrayList<>(partitions);
    all.addFirst(new Partition(0, 0, diskBytes, "disk", null, null));
    return new PartitionTable(scheme, all, problems, sectorBytes, neededBytes);
  }
}
