package io.intarsia.formats.filesystem.xfs;

import static io.intarsia.formats.filesystem.xfs.XfsLayout.AG_HEADER_SECTORS;
import static io.intarsia.formats.filesystem.xfs.XfsLayout.INODES_PER_CHUNK;

import io.intarsia.bytes.BigEndian;
import io.intarsia.bytes.RangeCollector;
import io.intarsia.bytes.RangeList;
import java.io.IOException;
import java.util.List;

/** Finds the parts of some ranges that no inode maps: headers, B+trees, inodes, log, free space. */
final class UnownedRanges {
  private final Volume volume;
  private final Superblock superblock;
  private final RangeList ranges;
  private final RangeCollector unowned = new RangeCollector();

  private UnownedRanges(Volume volume, RangeList ranges) {
    this.volume = volume;
    this.superblock = volume.superblock();
    this.ranges = ranges;
  }

  static RangeList subtract(RangeList ranges, Volume volume, List<InodeChunk> chunks)
      throws IOException {
    UnownedRanges found = new UnownedRanges(volume, ranges);
    found.addBlocks(found.superblock.logStart(), found.superblock.logBlocks());
    found.add(found.superblock.dataBlocks() << found.superblock.blockLog(), Long.MAX_VALUE);
    chunks.forEach(found::addChunk);
    for (long group = 0; group < found.superblock.agCount(); group++) {
      found.addGroup(group);
    }
    return ranges.without(found.unowned.list());
  }

  private void addChunk(InodeChunk chunk) {
    long start = volume.inodeOffset(chunk.first());
    long size = superblock.inodeSize();
    if (ranges.overlaps(start, start + INODES_PER_CHUNK * size)) {
      for (long left = chunk.present(); left != 0; left &= left - 1) {
        long from = start + Long.numberOfTrailingZeros(left) * size;
        add(from, from + size);
      }
    }
  }

  private void addGroup(long group) throws IOException {
    long first = volume.blockInGroup(group, 0);
    long start = volume.offset(first);
    if (!ranges.overlaps(start, start + (superblock.agLength(group) << superblock.blockLog()))) {
      return;
    }
    addBlocks(first, volume.blocksFor((long) AG_HEADER_SECTORS * superblock.sectorSize()));
    GroupHeaders headers = GroupHeaders.read(volume, group);
    ShortTree.BlockVisitor block = index -> addBlocks(first + index, 1);
    headers.reserved(block);
    headers.treeBlocks(block);
    long[] end = {0};
    headers.freeByBlock(
        (bytes, at) -> {
          long index = BigEndian.u32(bytes, at);
          long count = BigEndian.u32(bytes, at + Integer.BYTES);
          volume.checkMap(index >= end[0] && count > 0, "free extents out of order");
          end[0] = index + count;
          addBlocks(first + index, count);
        },
        block);
  }

  private void addBlocks(long block, long count) {
    if (volume.exist(block, count)) {
      add(volume.offset(block), volume.offset(block) + (count << superblock.blockLog()));
    }
  }

  private void add(long from, long to) {
    if (ranges.overlaps(from, to)) {
      unowned.add(from, to);
    }
  }
}
