package io.intarsia.formats.filesystem.ext4;

import static io.intarsia.formats.filesystem.ext4.Ext4Layout.*;

import io.intarsia.bytes.RangeList;
import java.io.IOException;

/** Finds the changed blocks that can belong to an inode. */
final class ChangedBlocks {
  private final Volume volume;
  private final GroupChecksum checksum;
  private long group = -1;
  private byte[] bitmap = {};

  ChangedBlocks(Volume volume) {
    this.volume = volume;
    this.checksum = new GroupChecksum(volume.superblock());
  }

  /** Removes the metadata and the free blocks from byte ranges, if the bitmaps are trustworthy. */
  RangeList withoutUnowned(RangeList changed) throws IOException {
    Superblock superblock = volume.superblock();
    if ((superblock.state() & (STATE_VALID | STATE_ERRORS)) != STATE_VALID
        || !superblock.features().onlyKnownRoCompat()
        || superblock.groups() > MetadataScan.MAX_GROUPS) {
      return changed;
    }
    int blockSize = volume.blockSize();
    RangeList metadata = new RangeList();
    volume
        .metadata()
        .ranges()
        .visit(0, Long.MAX_VALUE, (from, to) -> metadata.add(from * blockSize, to * blockSize));
    long end = superblock.blocksCount() * blockSize;
    RangeList rest = changed.slice(0, end).without(metadata);
    RangeList free = new RangeList();
    for (long pos = rest.next(0, end); pos < end; ) {
      long block = pos / blockSize;
      if (isFree(block)) {
        free.add(block * blockSize, (block + 1) * blockSize);
      }
      pos = rest.next((block + 1) * blockSize, end);
    }
    return rest.without(free);
  }

  private boolean isFree(long block) throws IOException {
    Superblock superblock = volume.superblock();
    if (block < superblock.firstDataBlock()) {
      return true;
    }
    long inGroups = block - superblock.firstDataBlock();
    long wanted = inGroups / superblock.blocksPerGroup();
    if (wanted != group) {
      byte[] raw = volume.rawDescriptor(wanted);
      GroupDescriptor descriptor = GroupDescriptor.parse(raw, raw.length);
      boolean isEmpty =
          superblock.hasGroupChecksums() && (descriptor.flags() & BG_BLOCK_UNINIT) != 0;
      bitmap =
          isEmpty
              ? new byte[volume.blockSize()]
              : volume.block(descriptor.blockBitmap(), "bitmap of group " + wanted);
      if (!isEmpty
          && superblock.hasMetadataChecksums()
          && !checksum.bitmapIsValid(bitmap, descriptor)) {
        return false;
      }
      group = wanted;
    }
    int bit = (int) (inGroups % superblock.blocksPerGroup()) / superblock.clusterRatio();
    return (bitmap[bit >> 3] & 1 << (bit & 7)) == 0;
  }
}
