package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Finds where GRUB's boot sectors continue. If GRUB was installed with blocklists, that is inside a
 * file system, and the disk still boots after the file there has been replaced or deleted.
 */
final class BootCode {
  private static final int SECTOR = 512;
  private static final int KERNEL_SECTOR = 0x5C;
  private static final int LEGACY_STAGE2_SECTOR = 0x44;

  /** GRUB Legacy has its format version, 3.2, at this offset. */
  private static final int LEGACY_VERSION = 0x3E;

  private BootCode() {}

  /** The offsets, in the address space of all disks, that disks and partitions boot from. */
  static NavigableSet<Long> find(ByteSource space, List<RegionPlan> regions) throws IOException {
    NavigableSet<Long> offsets = new TreeSet<>();
    for (RegionPlan plan : regions) {
      if (plan.region() instanceof DiskRegion.OfPartition at && at.length() >= SECTOR) {
        for (long start : List.of(0L, at.partition().offset())) {
          byte[] sector = space.read(at.diskStart() + start, SECTOR);
          if (new String(sector, StandardCharsets.ISO_8859_1).contains("GRUB ")) {
            offsets.add(at.diskStart() + nextSector(sector) * SECTOR);
          }
        }
      }
    }
    return offsets;
  }

  private static long nextSector(byte[] sector) {
    return sector[LEGACY_VERSION] == 3 && sector[LEGACY_VERSION + 1] == 2
        ? LittleEndian.u32(sector, LEGACY_STAGE2_SECTOR)
        : LittleEndian.i64(sector, KERNEL_SECTOR);
  }
}
