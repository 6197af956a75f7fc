package io.intarsia.formats.filesystem.xfs.log;

import static io.intarsia.formats.filesystem.xfs.log.InodeLayout.*;
import static io.intarsia.formats.filesystem.xfs.log.LogLayout.*;

import io.intarsia.bytes.BigEndian;
import io.intarsia.formats.MalformedException;
import java.io.IOException;

/**
 * Replays inode creation items (struct xfs_icreate_log) by initializing free inodes. Later changes
 * to these inodes are in the log too.
 */
record NewInodes(Geometry geometry, Overlay overlay, CancelledBuffers cancelled) {
  void replay(LogItem item) throws IOException {
    byte[] format = item.format(ICL_END);
    long group = BigEndian.u32(format, ICL_AG);
    long block = BigEndian.u32(format, ICL_AGBNO);
    long count = BigEndian.u32(format, ICL_COUNT);
    long bytes = BigEndian.u32(format, ICL_LENGTH) << geometry.blockLog();
    boolean plausible =
        geometry.isVersion5()
            && count > 0
            && count <= MAX_ICREATE_INODES
            && BigEndian.u32(format, ICL_ISIZE) == geometry.inodeSize()
            && bytes == count * geometry.inodeSize()
            && block < geometry.agBlocks()
            && group * geometry.agBlocks() <= overlay.size() >> geometry.blockLog();
    if (!plausible) {
      throw new MalformedException(overlay.description(), "log: bad address of new inodes");
    }
    long start = (group * geometry.agBlocks() + block) << geometry.blockLog();
    overlay.require(start, bytes);
    if (cancelled.anyIn(start / BASIC_BLOCK, bytes / BASIC_BLOCK)) {
      return;
    }
    long first = ((group << geometry.agBlockLog()) | block) << geometry.inodesPerBlockLog();
    for (int i = 0; i < count; i++) {
      byte[] inode = free(first + i, BigEndian.i32(format, ICL_GEN));
      overlay.write(start + (long) i * inode.length, inode, 0, inode.length);
    }
  }

  private byte[] free(long number, int generation) {
    byte[] inode = new byte[geometry.inodeSize()];
    BigEndian.put16(inode, 0, DI_MAGIC);
    inode[DI_VERSION] = 3;
    BigEndian.put32(inode, DI_GEN, generation);
    BigEndian.put32(inode, DI_NEXT_UNLINKED, -1);
    BigEndian.put64(inode, DI_INO, number);
    System.arraycopy(geometry.metadataUuid(), 0, inode, DI_UUID, UUID_LENGTH);
    Checksum.put(inode, BlockKind.INODE.crc());
    return inode;
  }
}
