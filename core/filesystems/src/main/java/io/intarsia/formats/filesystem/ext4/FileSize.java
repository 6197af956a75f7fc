package io.intarsia.formats.filesystem.ext4;

import static io.intarsia.formats.filesystem.ext4.Ext4Layout.*;

import java.io.IOException;

/** The maximum file size, beyond which Linux rejects an inode ({@code ext4_get_maxbytes}). */
final class FileSize {
  private static final int SECTOR = 512;
  private static final long MAX_32 = (1L << 32) - 1;

  private FileSize() {}

  /** Throws when the inode's size is negative or past the limit. */
  static void require(Volume volume, RawInode inode) throws IOException {
    long maxSize = maxSize(volume.superblock(), inode.has(FLAG_EXTENTS));
    if (inode.size() < 0 || inode.size() > maxSize) {
      throw volume.malformed("inode %d: invalid size %d".formatted(inode.number(), inode.size()));
    }
  }

  /**
   * The limit in bytes. Without huge_file, i_blocks is a 32-bit sector count. Linux also subtracts
   * the indirect blocks from that; this limit does not.
   */
  private static long maxSize(Superblock superblock, boolean extents) {
    long blocks = extents ? MAX_32 : addressableBlocks(superblock.blockSize() / Integer.BYTES);
    if (!superblock.features().hasRoCompat(RO_COMPAT_HUGE_FILE)) {
      blocks = Math.min(blocks, MAX_32 / (superblock.blockSize() / SECTOR));
    }
    return blocks * superblock.blockSize();
  }

  private static long addressableBlocks(long perBlock) {
    return DIRECT_BLOCKS + perBlock + perBlock * perBlock + perBlock * perBlock * perBlock;
  }
}
