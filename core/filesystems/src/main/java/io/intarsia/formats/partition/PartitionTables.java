package io.intarsia.formats.partition;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.signature.Signatures;
import java.io.IOException;
import java.util.List;

/**
 * Reads a disk's partition table by the rules of the Linux kernel ({@code block/partitions}), but
 * more leniently: entries that extend past the disk are truncated, and defects are reported.
 *
 * <p>A disk with a valid GPT behind a protective or hybrid MBR is GPT. A boot sector is an MBR only
 * when its table is plausible; the boot sector of a file system that covers the whole disk is not
 * one. An extended partition is a container: its logical partitions are listed instead of it.
 */
public final class PartitionTables {
  private static final int LARGE_SECTOR = 4096;

  private PartitionTables() {}

  /** Throws only on I/O errors; damage is reported in {@link PartitionTable#problems()}. */
  public static PartitionTable read(ByteSource disk) throws IOException {
    if (disk.size() < Mbr.SECTOR) {
      return whole(disk);
    }
    Mbr mbr = Mbr.parse(disk.read(0, Mbr.SECTOR));
    if (mbr.isProtective()) {
      return GptReader.read(disk);
    }
    if (!mbr.isPartitionTable(disk.size())) {
      return whole(disk);
    }
    return mbr(disk, mbr);
  }

  /** Infers the sector size, which an MBR does not record, from the partitions' contents. */
  private static PartitionTable mbr(ByteSource disk, Mbr mbr) throws IOException {
    PartitionTable table = MbrReader.read(disk, mbr, Mbr.SECTOR);
    if (!holdsSomethingKnown(disk, table)) {
      PartitionTable large = MbrReader.read(disk, mbr, LARGE_SECTOR);
      if (large.problems().isEmpty() && holdsSomethingKnown(disk, large)) {
        return large;
      }
    }
    return table;
  }

  /** Whether any partition has a known signature. */
  public static boolean holdsSomethingKnown(ByteSource disk, PartitionTable table)
      throws IOException {
    for (Partition partition : table.partitions()) {
      ByteSource source = disk.slice(partition.name(), partition.offset(), partition.length());
      if (Signatures.name(source) != null) {
        return true;
      }
    }
    return false;
  }

  /** A table with the whole disk as its only partition. */
  public static PartitionTable whole(ByteSource disk) {
    List<Partition> all =
        disk.size() == 0
            ? List.of()
            : List.of(new Partition(0, 0, disk.size(), "disk", null, null));
    return new PartitionTable("none", all, List.of(), 0);
  }
}
