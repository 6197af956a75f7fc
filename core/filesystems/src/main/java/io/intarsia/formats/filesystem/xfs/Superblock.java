package io.intarsia.formats.filesystem.xfs;

import static io.intarsia.formats.filesystem.xfs.XfsLayout.*;

import io.intarsia.bytes.BigEndian;
import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.VolumeIds;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The validated fields of the primary superblock.
 *
 * @param version 4 or 5
 * @param blockLog binary logarithm of the block size, 9 to 16
 * @param dataBlocks sb_dblocks: size of the data section in blocks
 * @param logStart sb_logstart: first block of the log, 0 when it is on another device
 * @param logBlocks sb_logblocks
 * @param agBlocks blocks of every allocation group but the last
 * @param agBlockLog bits of a block number that count within the group
 * @param inodesPerBlockLog bits of an inode number that count within the block
 * @param directoryBlockSize in bytes, up to 64 KiB
 * @param fileTypes whether entries of directories hold a type
 * @param roCompat the read-only compatible features
 * @param incompat the incompatible features
 * @param logIncompat the features needed to replay the log
 * @param metadataUuid the UUID in metadata blocks, which may differ from the volume's
 */
record Superblock(
    int version,
    int blockLog,
    int sectorSize,
    long dataBlocks,
    long logStart,
    long logBlocks,
    long rootInode,
    long agBlocks,
    int agBlockLog,
    long agCount,
    int inodeSize,
    int inodesPerBlockLog,
    int directoryBlockSize,
    boolean fileTypes,
    int roCompat,
    int incompat,
    int logIncompat,
    byte[] uuid,
    byte[] metadataUuid,
    byte[] name) {

  /** Whether the source starts with the superblock magic and a plausible block size. */
  static boolean recognises(ByteSource source) throws IOException {
    if (source.size() < SB_SIZE) {
      return false;
    }
    byte[] b = source.read(0, SB_SIZE);
    return BigEndian.i32(b, 0) == SB_MAGIC
        && b[SB_BLOCKLOG] >= MIN_BLOCK_LOG
        && b[SB_BLOCKLOG] <= MAX_BLOCK_LOG
        && BigEndian.u32(b, SB_BLOCKSIZE) == 1L << b[SB_BLOCKLOG];
  }

  /** Reads and validates the primary superblock, rejecting unknown features. */
  static Superblock read(ByteSource source) throws IOException {
    String where = source.description();
    check(where, recognises(source), "magic or block size");
    byte[] head = source.read(0, SB_SIZE);
    int sectorSize = BigEndian.u16(head, SB_SECTSIZE);
    boolean plausible =
        Integer.bitCount(sectorSize) == 1
            && sectorSize >= BASIC_BLOCK
            && sectorSize <= MAX_SECTOR_SIZE
            && sectorSize <= source.size();
    check(where, plausible, "sector size");
    return parse(where, source.read(0, sectorSize));
  }

  private static Superblock parse(String where, byte[] b) throws IOException {
    int bits = BigEndian.u16(b, SB_VERSIONNUM);
    int version = bits & VERSION_NUMBER_MASK;
    if (version != 4 && version != 5) {
      throw new UnsupportedException(where, "unsupported XFS version " + version);
    }
    if (version == 5) {
      check(where, BlockHeader.checksumIsValid(b, SB_CRC), "checksum");
      requireKnown(where, BigEndian.i32(b, SB_FEATURES_INCOMPAT));
    } else if ((bits & VERSION_DIRV2) == 0 || (bits & VERSION_SHARED) != 0) {
      throw new UnsupportedException(where, "unsupported XFS: version 1 directories or shared");
    }
    check(where, b[SB_INPROGRESS] == 0, "state: mkfs did not finish");
    Superblock result = fields(b, bits);
    result.checkGeometry(where, BigEndian.u16(b, SB_INOPBLOCK));
    return result;
  }

  private static void requireKnown(String where, int incompat) throws UnsupportedException {
    int unknown = incompat & ~INCOMPAT_KNOWN;
    if (unknown != 0) {
      throw new UnsupportedException(
          where, "unsupported XFS features 0x" + Integer.toHexString(unknown));
    }
  }

  private static Superblock fields(byte[] b, int bits) {
    boolean v5 = (bits & VERSION_NUMBER_MASK) == 5;
    int features2 = BigEndian.i32(b, SB_FEATURES2) | BigEndian.i32(b, SB_BAD_FEATURES2);
    boolean v4FileTypes = (bits & VERSION_MOREBITS) != 0 && (features2 & VERSION2_FTYPE) != 0;
    int incompat = v5 ? BigEndian.i32(b, SB_FEATURES_INCOMPAT) : 0;
    boolean hasMetadataUuid = (incompat & INCOMPAT_META_UUID) != 0;
    return new Superblock(
        bits & VERSION_NUMBER_MASK,
        b[SB_BLOCKLOG],
        BigEndian.u16(b, SB_SECTSIZE),
        BigEndian.i64(b, SB_DBLOCKS),
        BigEndian.i64(b, SB_LOGSTART),
        BigEndian.u32(b, SB_LOGBLOCKS),
        BigEndian.i64(b, SB_ROOTINO),
        BigEndian.u32(b, SB_AGBLOCKS),
        b[SB_AGBLKLOG],
        BigEndian.u32(b, SB_AGCOUNT),
        BigEndian.u16(b, SB_INODESIZE),
        b[SB_INOPBLOG],
        1 << Math.min(Integer.SIZE - 2, b[SB_BLOCKLOG] + (b[SB_DIRBLKLOG] & 0xFF)),
        v5 ? (incompat & INCOMPAT_FTYPE) != 0 : v4FileTypes,
        v5 ? BigEndian.i32(b, SB_FEATURES_RO_COMPAT) : 0,
        incompat,
        v5 ? BigEndian.i32(b, SB_FEATURES_LOG_INCOMPAT) : 0,
        bytes(b, SB_UUID, UUID_LENGTH),
        bytes(b, hasMetadataUuid ? SB_META_UUID : SB_UUID, UUID_LENGTH),
        bytes(b, SB_FNAME, SB_FNAME_LENGTH));
  }

  private static byte[] bytes(byte[] b, int offset, int length) {
    return Arrays.copyOfRange(b, offset, offset + length);
  }

  private void checkGeometry(String where, int inodesPerBlock) throws IOException {
    boolean inodes =
        Integer.bitCount(inodeSize) == 1
            && inodeSize >= MIN_INODE_SIZE
            && inodeSize <= Math.min(MAX_INODE_SIZE, blockSize())
            && inodesPerBlock == blockSize() / inodeSize
            && 1L << inodesPerBlockLog == inodesPerBlock;
    check(where, inodes, "inode size");
    check(
        where,
        agBlocks >= MIN_AG_BLOCKS && agBlocks <= MAX_AG_BLOCKS,
        "blocks per allocation group");
    int bits = Long.SIZE - Long.numberOfLeadingZeros(agBlocks - 1);
    check(where, agBlockLog == bits, "logarithm of blocks per allocation group");
    boolean groups =
        agCount > 0 && dataBlocks > (agCount - 1) * agBlocks && dataBlocks <= agCount * agBlocks;
    check(where, groups, "number of allocation groups");
    check(where, dataBlocks <= Long.MAX_VALUE >> blockLog, "number of blocks");
    check(where, directoryBlockSize <= 1 << MAX_BLOCK_LOG, "directory block size");
  }

  private static void check(String where, boolean valid, String field) throws MalformedException {
    if (!valid) {
      throw new MalformedException(where, "XFS superblock: bad " + field);
    }
  }

  int blockSize() {
    return 1 << blockLog;
  }

  /** Whether metadata is self-describing and checksummed. */
  boolean isVersion5() {
    return version == 5;
  }

  boolean hasIncompat(int feature) {
    return (incompat & feature) != 0;
  }

  /** Whether equal bytes have the same meaning in both file systems. */
  boolean hasSameLayout(Superblock other) {
    return version == other.version
        && blockLog == other.blockLog
        && dataBlocks == other.dataBlocks
        && rootInode == other.rootInode
        && agBlocks == other.agBlocks
        && inodeSize == other.inodeSize
        && directoryBlockSize == other.directoryBlockSize
        && fileTypes == other.fileTypes
        && incompat == other.incompat
        && Arrays.equals(metadataUuid, other.metadataUuid);
  }

  /** In blocks; the last group may be shorter than the others. */
  long agLength(long group) {
    return group == agCount - 1 ? dataBlocks - group * agBlocks : agBlocks;
  }

  /** In lower case, or null when it is all zeros. */
  @Nullable String uuidText() {
    return VolumeIds.optionalUuid(uuid, 0);
  }

  /** Up to the first zero byte, or null when it is empty. */
  @Nullable String label() {
    return VolumeIds.label(name, 0);
  }
}
