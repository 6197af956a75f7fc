package io.intarsia.formats.filesystem.ext4;

import static io.intarsia.formats.filesystem.ext4.Ext4Layout.*;

import io.intarsia.bytes.RangeList;
import io.intarsia.formats.filesystem.FileSystem.RangeVisitor;
import io.intarsia.formats.filesystem.FreeRanges;
import java.io.IOException;
import java.util.BitSet;

/** The block bitmaps of all groups, trusted only if fully consistent. */
final class AllocationMap {
  private final Volume volume;
  private final Superblock superblock;
  private final GroupChecksum checksum;
  private final int ratio;

  AllocationMap(Volume volume) {
    this.volume = volume;
    this.superblock = volume.superblock();
    this.checksum = new GroupChecksum(superblock);
    this.ratio = superblock.clusterRatio();
  }

  /** Verifies all bitmaps, then visits the free byte ranges. */
  void freeSpace(RangeVisitor visitor) throws IOException {
    requireValid();
    RangeList metadata = volume.metadata().ranges();
    sweep(metadata, new FreeRanges((offset, length) -> {}));
    sweep(metadata, new FreeRanges(visitor));
  }

  private void requireValid() throws IOException {
    if (!superblock.features().onlyKnownRoCompat()) {
      throw volume.unsupported("unknown ext4 features prevent free space detection");
    }
    if (superblock.groups() > MetadataScan.MAX_GROUPS) {
      throw volume.unsupported("cannot scan more than " + MetadataScan.MAX_GROUPS + " groups");
    }
    volume.checkMap(superblock.checksumIsValid(), "bad superblock checksum");
    boolean clean = (superblock.state() & (STATE_VALID | STATE_ERRORS)) == STATE_VALID;
    volume.checkMap(clean, "the file system was not unmounted cleanly or has errors");
    volume.checkMap(volume.holds(0, superblock.blocksCount()), "the file system is truncated");
    volume.metadata().requireAll();
  }

  private void sweep(RangeList metadata, FreeRanges free) throws IOException {
    for (int group = 0; group < superblock.groups(); group++) {
      long start = volume.layout().firstBlock(group);
      long blocks = volume.layout().blocks(group);
      byte[] raw = volume.rawDescriptor(group);
      GroupDescriptor descriptor = GroupDescriptor.parse(raw, raw.length);
      volume.checkMap(checksum.isValid(group, raw, descriptor), "bad checksum in group " + group);
      boolean uninitialised =
          superblock.hasGroupChecksums() && (descriptor.flags() & BG_BLOCK_UNINIT) != 0;
      byte[] bitmap = uninitialised ? new byte[volume.blockSize()] : bitmap(group, descriptor);
      RangeList inGroup = metadata.slice(start, start + blocks);
      for (int i = 0; i < inGroup.count(); i++) {
        mark(
            group,
            bitmap,
            inGroup.from(i) / ratio,
            Math.ceilDiv(inGroup.to(i), ratio),
            uninitialised);
      }
      long size = volume.blockSize();
      long count =
          free.addClear(
              BitSet.valueOf(bitmap), start * size, (start + blocks) * size, ratio * size);
      volume.checkMap(count == descriptor.freeClusters(), "wrong free count in group " + group);
    }
    free.finish();
  }

  private byte[] bitmap(int group, GroupDescriptor descriptor) throws IOException {
    byte[] bitmap = volume.block(descriptor.blockBitmap(), "bitmap of group " + group);
    volume.checkMap(
        !superblock.hasMetadataChecksums() || checksum.bitmapIsValid(bitmap, descriptor),
        "bad bitmap checksum in group " + group);
    return bitmap;
  }

  /** Metadata must be marked already, except in groups whose bitmap was never written. */
  private void mark(int group, byte[] bitmap, long from, long to, boolean uninitialised)
      throws IOException {
    for (int bit = (int) from; bit < to; bit++) {
      int mask = 1 << (bit & 7);
      volume.checkMap(
          uninitialised || (bitmap[bit >> 3] & mask) != 0, "metadata is free in group " + group);
      bitmap[bit >> 3] |= (byte) mask;
    }
  }
}
