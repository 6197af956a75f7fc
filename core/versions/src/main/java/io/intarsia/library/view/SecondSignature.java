package io.intarsia.library.view;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.signature.Signatures;
import io.intarsia.formats.partition.PartitionTable;
import io.intarsia.formats.partition.PartitionTables;
import io.intarsia.library.manifest.ListingGap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Detects a file system that may be a leftover, because reformatting spared its superblock. */
public final class SecondSignature {
  private SecondSignature() {}

  /** The gap of a file system of the given type, or null if its place shows no other format. */
  public static @Nullable ListingGap find(ByteSource place, String type) throws IOException {
    List<String> others = new ArrayList<>(Signatures.fileSystems(place));
    others.removeIf(other -> family(other).equals(family(type)));
    if (Signatures.isZfs(place)) {
      others.add("ZFS");
    }
    if (!family(type).equals("iso9660") && hasPartitions(place)) {
      others.add("a partition table");
    }
    return others.isEmpty()
        ? null
        : new ListingGap(ListingGap.Cause.SECOND_SIGNATURE, String.join(" and ", others));
  }

  /** Optical discs often have both ISO 9660 and UDF, and a partition table to boot from USB. */
  private static String family(String type) {
    return switch (type) {
      case "ext2", "ext3" -> "ext4";
      case "udf" -> "iso9660";
      default -> type;
    };
  }

  /** A boot sector may have an entry for the place itself, or code that resembles entries. */
  private static boolean hasPartitions(ByteSource place) throws IOException {
    PartitionTable table = PartitionTables.read(place);
    return table.hasPartitions()
        && table.partitions().stream().allMatch(each -> each.offset() > 0)
        && PartitionTables.holdsSomethingKnown(place, table);
  }
}
