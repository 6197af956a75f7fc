package io.intarsia.formats.filesystem.reiserfs;

import static io.intarsia.bytes.LittleEndian.u16;
import static io.intarsia.bytes.LittleEndian.u32;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.FeatureSet;
import io.intarsia.formats.filesystem.VolumeIds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The superblock.
 *
 * @param offset where it is, in bytes
 * @param journalBlocks without the header, which follows them
 * @param unmounted false while the file system is mounted for writing, and after a crash
 * @param needsRepair whether Linux or reiserfsck has found errors that are not repaired
 */
record Superblock(
    long offset,
    int blockSize,
    long blocks,
    long freeBlocks,
    long rootBlock,
    long journalStart,
    long journalBlocks,
    boolean journalElsewhere,
    boolean unmounted,
    boolean needsRepair,
    @Nullable String uuid,
    @Nullable String label) {

  private static final long OLD_OFFSET = 8 << 10;
  private static final long OFFSET = 64 << 10;
  private static final int SIZE = 116;

  private static final int BLOCKS = 0;
  private static final int FREE_BLOCKS = 4;
  private static final int ROOT_BLOCK = 8;
  private static final int JOURNAL_START = 12;
  private static final int JOURNAL_DEVICE = 16;
  private static final int JOURNAL_BLOCKS = 20;
  private static final int BLOCK_SIZE = 44;
  private static final int MOUNT_STATE = 50;
  private static final int MAGIC = 52;
  private static final int ERRORS = 62;
  private static final int VERSION = 72;
  private static final int VOLUME_ID = 84;
  private static final int LABEL = 100;

  private static final String MAGIC_3_5 = "ReIsErFs";
  private static final String MAGIC_3_6 = "ReIsEr2Fs";

  /** With a journal of non-standard size or location; {@link #VERSION} has the format. */
  private static final String MAGIC_EITHER = "ReIsEr3Fs";

  private static final int VERSION_3_5 = 0;
  private static final int VERSION_3_6 = 2;
  private static final int UNMOUNTED = 1;

  /**
   * The superblock's offset, or -1. The old offset is tried first, because the journal of such a
   * file system may hold a copy at the new one.
   */
  static long find(ByteSource source) throws IOException {
    for (long offset : List.of(OLD_OFFSET, OFFSET)) {
      if (offset + SIZE <= source.size() && magic(source.read(offset, SIZE)) != null) {
        return offset;
      }
    }
    return -1;
  }

  private static @Nullable String magic(byte[] bytes) {
    String text = new String(bytes, MAGIC, ERRORS - MAGIC, StandardCharsets.ISO_8859_1);
    return List.of(MAGIC_3_5, MAGIC_3_6, MAGIC_EITHER).stream()
        .filter(text::startsWith)
        .findAny()
        .orElse(null);
  }

  /** Reads the superblock of byte {@code offset} from {@code from}, which may be in the journal. */
  static Superblock read(ByteSource source, long offset, long from) throws IOException {
    byte[] bytes = source.read(from, SIZE);
    int blockSize = u16(bytes, BLOCK_SIZE);
    if (Integer.bitCount(blockSize) != 1 || blockSize < 512 || blockSize > 8192) {
      throw new MalformedException(
          source.description(), "invalid ReiserFS block size of " + blockSize + " bytes");
    }
    boolean named = isFormat36(source, bytes);
    return new Superblock(
        offset,
        blockSize,
        u32(bytes, BLOCKS),
        u32(bytes, FREE_BLOCKS),
        u32(bytes, ROOT_BLOCK),
        u32(bytes, JOURNAL_START),
        u32(bytes, JOURNAL_BLOCKS),
        u32(bytes, JOURNAL_DEVICE) != 0,
        u16(bytes, MOUNT_STATE) == UNMOUNTED,
        u16(bytes, ERRORS) != 0,
        named ? VolumeIds.optionalUuid(bytes, VOLUME_ID) : null,
        named ? VolumeIds.label(bytes, LABEL) : null);
  }

  /** Format 3.5 has other things where 3.6 has UUID and label. */
  private static boolean isFormat36(ByteSource source, byte[] bytes) throws IOException {
    String magic = magic(bytes);
    if (magic == null) {
      throw new MalformedException(source.description(), "no ReiserFS superblock");
    }
    if (!magic.equals(MAGIC_EITHER)) {
      return magic.equals(MAGIC_3_6);
    }
    int version = u16(bytes, VERSION);
    if (version != VERSION_3_5 && version != VERSION_3_6) {
      throw new UnsupportedException(source.description(), "unknown ReiserFS format " + version);
    }
    return version == VERSION_3_6;
  }

  /** The format has no feature bits. A conversion from 3.5 leaves arbitrary values in s_flags. */
  FeatureSet features(ByteSource source) throws IOException {
    return new FeatureSet().add(isFormat36(source, source.read(offset, SIZE)) ? "v3.6" : "v3.5");
  }

  /** The superblock's block number. */
  long block() {
    return offset / blockSize;
  }

  /** Whether a block belongs to the internal journal or is its header. */
  boolean isInJournal(long block) {
    return block >= journalStart && block <= journalStart + journalBlocks;
  }

  /** In the old layout all bitmaps follow the superblock; in the new one only the first does. */
  long bitmapBlock(long index) {
    return offset == OLD_OFFSET || index == 0 ? block() + 1 + index : index * 8 * blockSize;
  }
}
