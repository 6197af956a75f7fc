package io.intarsia.formats.filesystem.ext4;

import static io.intarsia.formats.filesystem.ext4.Ext4Layout.*;

import io.intarsia.bytes.LittleEndian;
import java.util.zip.CRC32C;

/** Verifies metadata_csum checksums as Linux does. Without the feature, every check passes. */
final class MetadataChecksums {
  /** The length of the prefix that is checksummed before the inode. */
  private static final int INODE_SEED_SIZE = 12;

  private final boolean enabled;
  private final boolean inodesToo;
  private final int seed;
  private final int seedWord;

  MetadataChecksums(Superblock superblock) {
    this.enabled = superblock.hasMetadataChecksums();
    this.inodesToo = enabled && superblock.creator() == OS_LINUX;
    this.seed = superblock.checksumSeed();
    this.seedWord = Crc32c.wordBefore(seed);
  }

  /**
   * Checks an inode in one pass, for speed. Linux does not update the checksums of inodes on file
   * systems created by other systems.
   */
  boolean inodeIsValid(long number, byte[] inode, int extraSize) {
    if (!inodesToo) {
      return true;
    }
    byte[] summed = new byte[INODE_SEED_SIZE + inode.length];
    LittleEndian.put32(summed, 0, seedWord);
    LittleEndian.put32(summed, 4, (int) number);
    System.arraycopy(inode, I_GENERATION, summed, 8, Integer.BYTES);
    System.arraycopy(inode, 0, summed, INODE_SEED_SIZE, inode.length);
    LittleEndian.put16(summed, INODE_SEED_SIZE + I_CHECKSUM_LO, 0);
    int stored = LittleEndian.u16(inode, I_CHECKSUM_LO);
    boolean wide = GOOD_OLD_INODE_SIZE + extraSize >= I_CHECKSUM_HI + Short.BYTES;
    if (wide) {
      LittleEndian.put16(summed, INODE_SEED_SIZE + I_CHECKSUM_HI, 0);
      stored |= LittleEndian.u16(inode, I_CHECKSUM_HI) << 16;
    }
    CRC32C crc = new CRC32C();
    crc.update(summed);
    int sum = ~(int) crc.getValue();
    return stored == (wide ? sum : sum & 0xFFFF);
  }

  /** Checks an attribute block, given its number. */
  boolean attributesAreValid(long number, byte[] block) {
    if (!enabled) {
      return true;
    }
    int sum =
        new Crc32c(seed)
            .littleEndian32((int) number)
            .littleEndian32((int) (number >>> 32))
            .update(block, 0, H_CHECKSUM)
            .zeros(Integer.BYTES)
            .update(block, XATTR_AFTER_CHECKSUM, block.length - XATTR_AFTER_CHECKSUM)
            .value();
    return sum == LittleEndian.i32(block, H_CHECKSUM);
  }

  /** Checks an extent tree node; the checksum follows eh_max entries. */
  boolean extentsAreValid(RawInode inode, byte[] node) {
    int tail = EXTENT_HEADER_SIZE + LittleEndian.u16(node, EH_MAX) * EXTENT_ENTRY_SIZE;
    return !enabled
        || (tail + Integer.BYTES <= node.length
            && of(inode).update(node, 0, tail).value() == LittleEndian.i32(node, tail));
  }

  /** Checks a directory block; the first holds the root of a hashed directory. */
  boolean directoryIsValid(RawInode directory, byte[] block, boolean first) {
    if (!enabled) {
      return true;
    }
    int entryLength = LittleEndian.u16(block, DE_REC_LEN);
    boolean whole = entryLength == (block.length & 0xFFFF) || entryLength == 0xFFFF;
    if (directory.has(FLAG_INDEX) && (first || whole)) {
      return indexIsValid(directory, block, whole ? DX_NODE_LIMIT : DX_ROOT_LIMIT);
    }
    int tail = block.length - DIRECTORY_TAIL_SIZE;
    return LittleEndian.i32(block, tail) == 0
        && LittleEndian.i32(block, tail + DE_REC_LEN) == DIRECTORY_TAIL_MARK
        && of(directory).update(block, 0, tail).value() == LittleEndian.i32(block, tail + DE_NAME);
  }

  /** The checksum covers the entries in use, and the tail after the last possible entry. */
  private boolean indexIsValid(RawInode directory, byte[] block, int limitOffset) {
    int limit = LittleEndian.u16(block, limitOffset);
    int count = LittleEndian.u16(block, limitOffset + Short.BYTES);
    int tail = limitOffset + limit * DX_ENTRY_SIZE;
    if (count > limit || tail + DX_ENTRY_SIZE > block.length) {
      return false;
    }
    int sum =
        of(directory)
            .update(block, 0, limitOffset + count * DX_ENTRY_SIZE)
            .update(block, tail, Integer.BYTES)
            .zeros(Integer.BYTES)
            .value();
    return sum == LittleEndian.i32(block, tail + Integer.BYTES);
  }

  /** The checksum of an inode's blocks is seeded with its number and generation. */
  private Crc32c of(RawInode inode) {
    return new Crc32c(seed)
        .littleEndian32((int) inode.number())
        .update(inode.bytes(), I_GENERATION, Integer.BYTES);
  }
}
