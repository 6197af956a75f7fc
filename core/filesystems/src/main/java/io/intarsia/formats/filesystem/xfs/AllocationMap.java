package io.intarsia.formats.filesystem.xfs;

import static io.intarsia.formats.filesystem.xfs.XfsLayout.*;

import io.intarsia.formats.filesystem.FileSystem.RangeVisitor;
import java.io.IOException;

/** The free space of all allocation groups, trusted only if fully consistent. */
record AllocationMap(Volume volume) {
  /** Verifies all groups, then visits the free byte ranges. */
  void freeSpace(RangeVisitor visitor) throws IOException {
    requireValid();
    long groups = volume.superblock().agCount();
    for (long group = 0; group < groups; group++) {
      new GroupAllocation(volume, group, (offset, length) -> {}).visit();
    }
    for (long group = 0; group < groups; group++) {
      new GroupAllocation(volume, group, visitor).visit();
    }
  }

  private void requireValid() throws IOException {
    Superblock superblock = volume.superblock();
    if ((superblock.roCompat() & ~RO_COMPAT_KNOWN) != 0) {
      throw volume.unsupported("unknown XFS features prevent free space detection");
    }
    if (superblock.hasIncompat(INCOMPAT_NEEDSREPAIR)) {
      throw volume.freeSpaceUnknown("the file system needs repair");
    }
    if (superblock.dataBlocks() > volume.source().size() >> superblock.blockLog()) {
      throw volume.freeSpaceUnknown("the file system is truncated");
    }
  }
}
