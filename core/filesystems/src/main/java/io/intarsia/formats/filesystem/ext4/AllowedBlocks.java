package io.intarsia.formats.filesystem.ext4;

import java.io.IOException;

/**
 * The blocks that an inode may map, as in Linux's {@code fs/ext4/block_validity.c}: all after the
 * first except metadata. The journal's own map is checked only against the size.
 */
final class AllowedBlocks {
  private final Volume volume;
  private final boolean journal;

  /** The last range found to be allowed, cached because mapped blocks are usually adjacent. */
  private long from;

  private long to;

  AllowedBlocks(Volume volume, RawInode inode) {
    this.volume = volume;
    this.journal = inode.number() == volume.superblock().journalInode();
  }

  /** Whether the inode may map all these blocks; {@code count} is positive. */
  boolean allows(long first, long count) throws IOException {
    if (first < from || first >= to) {
      Superblock superblock = volume.superblock();
      if (first <= superblock.firstDataBlock() || first >= superblock.blocksCount()) {
        return false;
      }
      long end = superblock.blocksCount();
      to = journal ? end : volume.metadata().ranges().next(first, end);
      from = first;
    }
    return count <= to - first;
  }
}
