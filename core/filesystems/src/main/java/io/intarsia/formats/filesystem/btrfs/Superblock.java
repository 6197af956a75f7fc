package io.intarsia.formats.filesystem.btrfs;

import static io.intarsia.formats.filesystem.btrfs.BtrfsLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.VolumeIds;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The validated fields of a superblock.
 *
 * @param logRoot the root of the log tree; 0 if there is none
 * @param bytesUsed bytes allocated in all block groups, counted once
 * @param sectorSize 4 KiB to 64 KiB
 * @param nodeSize the size of a tree block, from the sector size to 64 KiB
 * @param metadataUuid the fsid in tree blocks
 * @param systemChunks sys_chunk_array: the chunks that hold the chunk tree
 */
record Superblock(
    byte[] fsid,
    long flags,
    long generation,
    TreeRoot root,
    TreeRoot chunkRoot,
    long logRoot,
    long bytesUsed,
    int sectorSize,
    int nodeSize,
    long compatRo,
    Checksums checksum,
    long deviceId,
    long deviceBytes,
    byte[] labelBytes,
    byte[] metadataUuid,
    byte[] systemChunks) {

  /** Reads the newest valid superblock or mirror; rejects unknown features. */
  static Superblock read(ByteSource source) throws IOException {
    Superblock best = null;
    IOException damage = null;
    for (long offset : SUPERBLOCKS) {
      if (offset > source.size() - SUPERBLOCK_SIZE) {
        break;
      }
      try {
        Superblock found =
            parse(source.description(), source.read(offset, SUPERBLOCK_SIZE), offset);
        if (best == null
            || (found.generation > best.generation && Arrays.equals(found.fsid, best.fsid))) {
          best = found;
        }
      } catch (MalformedException | UnsupportedException e) {
        if (offset == SUPERBLOCK_OFFSET && e instanceof UnsupportedException) {
          throw e;
        }
        damage = damage == null ? e : damage;
      }
    }
    if (best == null) {
      throw damage != null ? damage : malformed(source.description(), "too short for btrfs");
    }
    return best;
  }

  static Superblock parse(String where, byte[] b, long offset) throws IOException {
    check(where, LittleEndian.i64(b, S_MAGIC) == MAGIC, "magic");
    check(where, LittleEndian.i64(b, S_BYTENR) == offset, "place");
    Checksums checksum = Checksums.of(where, LittleEndian.u16(b, S_CSUM_TYPE));
    check(where, checksum.matches(b), "checksum");
    long incompat = LittleEndian.i64(b, S_INCOMPAT_FLAGS);
    Features.requireKnown(where, incompat, LittleEndian.i64(b, S_FLAGS));
    long devices = LittleEndian.i64(b, S_NUM_DEVICES);
    if (devices != 1) {
      throw new UnsupportedException(
          where, "cannot read btrfs on " + Long.toUnsignedString(devices) + " devices");
    }
    int sectorSize = size(where, b, S_SECTORSIZE, MIN_SECTOR_SIZE, "sector size");
    long arraySize = LittleEndian.u32(b, S_SYS_CHUNK_ARRAY_SIZE);
    check(where, arraySize <= SYS_CHUNK_ARRAY_MAX, "size of system chunks");
    int fsid = (incompat & INCOMPAT_METADATA_UUID) != 0 ? S_METADATA_UUID : S_FSID;
    return new Superblock(
        Arrays.copyOfRange(b, S_FSID, S_FSID + UUID_LENGTH),
        LittleEndian.i64(b, S_FLAGS),
        LittleEndian.i64(b, S_GENERATION),
        root(where, b, S_ROOT, S_ROOT_LEVEL, S_GENERATION),
        root(where, b, S_CHUNK_ROOT, S_CHUNK_ROOT_LEVEL, S_CHUNK_ROOT_GENERATION),
        LittleEndian.i64(b, S_LOG_ROOT),
        LittleEndian.i64(b, S_BYTES_USED),
        sectorSize,
        size(where, b, S_NODESIZE, sectorSize, "node size"),
        LittleEndian.i64(b, S_COMPAT_RO_FLAGS),
        checksum,
        LittleEndian.i64(b, S_DEV_ITEM + DI_DEVID),
        LittleEndian.i64(b, S_DEV_ITEM + DI_TOTAL_BYTES),
        Arrays.copyOfRange(b, S_LABEL, S_LABEL + LABEL_SIZE),
        Arrays.copyOfRange(b, fsid, fsid + UUID_LENGTH),
        Arrays.copyOfRange(b, S_SYS_CHUNK_ARRAY, S_SYS_CHUNK_ARRAY + (int) arraySize));
  }

  private static TreeRoot root(String where, byte[] b, int block, int level, int generation)
      throws MalformedException {
    int height = b[level] & 0xFF;
    check(where, height <= MAX_LEVEL, "tree root level");
    return new TreeRoot(
        LittleEndian.i64(b, block), height, LittleEndian.i64(b, generation), FIRST_FREE);
  }

  private static int size(String where, byte[] b, int offset, int least, String field)
      throws MalformedException {
    long size = LittleEndian.u32(b, offset);
    check(where, size >= least && size <= MAX_NODE_SIZE && Long.bitCount(size) == 1, field);
    return (int) size;
  }

  private static void check(String where, boolean valid, String field) throws MalformedException {
    if (!valid) {
      throw malformed(where, field);
    }
  }

  private static MalformedException malformed(String where, String field) {
    return new MalformedException(where, "btrfs superblock: bad " + field);
  }

  boolean has(long flag) {
    return (flags & flag) != 0;
  }

  /** In lower case, as blkid prints it. */
  String uuidText() {
    return VolumeIds.uuid(fsid, 0);
  }

  /** Up to the first zero byte, or null when it is empty. */
  @Nullable String label() {
    return VolumeIds.label(labelBytes, 0);
  }

  static boolean recognises(ByteSource source) throws IOException {
    return source.size() >= SUPERBLOCK_OFFSET + SUPERBLOCK_SIZE
        && LittleEndian.i64(source.read(SUPERBLOCK_OFFSET + S_MAGIC, Long.BYTES), 0) == MAGIC;
  }
}
