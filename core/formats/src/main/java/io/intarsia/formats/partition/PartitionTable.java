package io.intarsia.formats.partition;

import java.util.List;

/**
 * What a disk's partition table says.
 *
 * @param scheme {@code gpt}, {@code mbr} or {@code none}
 * @param partitions by offset; with scheme {@code none} the one partition 0 that covers the disk
 *     (none for an empty disk)
 * @param problems what was wrong with the table, one sentence each; empty for a sound one
 * @param sectorBytes size of the sectors that the table counts in; 0 without a table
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
}
