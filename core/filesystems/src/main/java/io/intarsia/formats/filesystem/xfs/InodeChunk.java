package io.intarsia.formats.filesystem.xfs;

import static io.intarsia.formats.filesystem.xfs.XfsLayout.INODES_PER_CHUNK;

import io.intarsia.bytes.BigEndian;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A record of the inode B+tree: 64 consecutive inodes. Bit 0 of each mask is the first inode.
 *
 * @param present the inodes that exist; the holes of a sparse chunk may hold anything else
 * @param used the inodes that are allocated
 */
record InodeChunk(long first, long present, long used) {
  private static final int IR_HOLEMASK = 4;
  private static final int IR_FREE = 8;
  private static final int INODES_PER_HOLE_BIT = 4;
  private static final int INCOMPAT_SPINODES = 0x2;

  /** Bounds the memory; it allows 64 million inodes. */
  private static final int MAX_CHUNKS = 1 << 20;

  static InodeChunk parse(Volume volume, long group, byte[] block, int at) {
    Superblock superblock = volume.superblock();
    boolean sparse = superblock.hasIncompat(INCOMPAT_SPINODES);
    int holes = sparse ? BigEndian.u16(block, at + IR_HOLEMASK) : 0;
    long present = -1;
    for (; holes != 0; holes &= holes - 1) {
      present &= ~(0xFL << (INODES_PER_HOLE_BIT * Integer.numberOfTrailingZeros(holes)));
    }
    long base = volume.blockInGroup(group, 0) << superblock.inodesPerBlockLog();
    long used = present & ~BigEndian.i64(block, at + IR_FREE);
    return new InodeChunk(base + BigEndian.u32(block, at), present, used);
  }

  /** All chunks of a file system, in ascending order. */
  static List<InodeChunk> all(Volume volume) throws IOException {
    List<InodeChunk> chunks = new ArrayList<>();
    for (long each = 0; each < volume.superblock().agCount(); each++) {
      long group = each;
      ShortTree.RecordVisitor add =
          (block, at) -> {
            InodeChunk chunk = parse(volume, group, block, at);
            if (!chunks.isEmpty() && chunk.first < chunks.getLast().first + INODES_PER_CHUNK) {
              throw volume.malformed("inodes out of order in allocation group " + group);
            }
            if (chunks.size() == MAX_CHUNKS) {
              throw volume.unsupported("more than " + MAX_CHUNKS + " inode chunks");
            }
            chunks.add(chunk);
          };
      GroupHeaders.read(volume, group).inodes(add, _ -> {});
    }
    return chunks;
  }

  boolean isUsed(long inode) {
    return inode >= first
        && inode < first + INODES_PER_CHUNK
        && ((used >>> (inode - first)) & 1) != 0;
  }

  /** Reads the chunk up to its last inode, bypassing the cache. */
  byte[] read(Volume volume) throws IOException {
    int length = (Long.SIZE - Long.numberOfLeadingZeros(present)) * volume.superblock().inodeSize();
    if (!volume.holds(
        first >>> volume.superblock().inodesPerBlockLog(), volume.blocksFor(length))) {
      throw volume.malformed("inode " + first + " does not exist");
    }
    return volume.source().read(volume.inodeOffset(first), length);
  }
}
