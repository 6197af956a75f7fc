package io.intarsia.formats.filesystem.ext4;

import static io.intarsia.formats.filesystem.ext4.Ext4Layout.*;

import io.intarsia.bytes.LittleEndian;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/**
 * The direct, indirect, double and triple indirect block pointers of an inode. As in Linux ({@code
 * ext4_check_blockref}), all pointers of a block must be valid, including those past the file's
 * end.
 */
final class BlockMap {
  private final Volume volume;
  private final RawInode inode;
  private final RunVisitor visitor;
  private final long limit;
  private final AllowedBlocks allowed;
  private final int pointersPerBlock;

  /** No pointer block may be used twice, so the work is bounded by what the source holds. */
  private final Set<Long> visited = new HashSet<>();

  private long logical;

  BlockMap(Volume volume, RawInode inode, RunVisitor visitor) {
    this.volume = volume;
    this.inode = inode;
    this.visitor = visitor;
    this.limit = volume.blocksFor(inode.size());
    this.allowed = new AllowedBlocks(volume, inode);
    this.pointersPerBlock = volume.blockSize() / Integer.BYTES;
  }

  void walk() throws IOException {
    int slots = DIRECT_BLOCKS + INDIRECT_LEVELS;
    check(inode.bytes(), I_BLOCK, slots);
    for (int i = 0; i < slots && logical < limit; i++) {
      long pointer = LittleEndian.u32(inode.bytes(), I_BLOCK + i * Integer.BYTES);
      map(pointer, Math.max(0, i + 1 - DIRECT_BLOCKS));
    }
  }

  /** The indirect blocks that {@link #walk} has read. */
  Set<Long> indirectBlocks() {
    return visited;
  }

  private void check(byte[] block, int offset, int pointers) throws IOException {
    for (int i = 0; i < pointers; i++) {
      long pointer = LittleEndian.u32(block, offset + i * Integer.BYTES);
      if (pointer != 0 && !allowed.allows(pointer, 1)) {
        throw volume.malformed("inode %d: bad block %d".formatted(inode.number(), pointer));
      }
    }
  }

  /** The level is the depth of indirection; 0 is a data block. */
  private void map(long pointer, int level) throws IOException {
    if (pointer == 0) {
      logical += span(level);
    } else if (level == 0) {
      visitor.run(logical++, pointer, 1, true);
    } else {
      pointers(pointer, level);
    }
  }

  private long span(int level) {
    long span = 1;
    for (int i = 0; i < level; i++) {
      span *= pointersPerBlock;
    }
    return span;
  }

  private void pointers(long block, int level) throws IOException {
    if (!visited.add(block)) {
      throw volume.malformed("inode " + inode.number() + ": block map refers to a block twice");
    }
    byte[] bytes = volume.block(block, "inode " + inode.number() + ": indirect block");
    check(bytes, 0, pointersPerBlock);
    for (int i = 0; i < pointersPerBlock && logical < limit; i++) {
      map(LittleEndian.u32(bytes, i * Integer.BYTES), level - 1);
    }
  }
}
