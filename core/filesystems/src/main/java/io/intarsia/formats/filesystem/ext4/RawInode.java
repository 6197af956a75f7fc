package io.intarsia.formats.filesystem.ext4;

import static io.intarsia.formats.filesystem.ext4.Ext4Layout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import io.intarsia.formats.filesystem.UnixMode;
import org.jspecify.annotations.Nullable;

/**
 * An on-disk inode of s_inode_size bytes.
 *
 * @param type null if i_mode has no valid type
 * @param size i_size; negative if invalid
 * @param fileAcl the attribute block, or 0
 * @param extraSize the unchecked i_extra_isize; -1 in an inode of 128 bytes
 */
record RawInode(
    long number,
    @Nullable FileType type,
    long size,
    int links,
    int flags,
    long fileAcl,
    int extraSize,
    byte[] bytes) {
  private static final int PERMISSIONS = 07777;
  private static final int EPOCH_MASK = 3;
  private static final int EPOCH_BITS = 2;
  private static final int NANOS_PER_SECOND = 1_000_000_000;

  static RawInode parse(long number, byte[] b, Superblock superblock) {
    @Nullable FileType type = UnixMode.type(LittleEndian.u16(b, I_MODE));
    boolean largeDirectory =
        type == FileType.DIRECTORY && superblock.features().hasIncompat(INCOMPAT_LARGEDIR);
    long sizeHigh =
        type == FileType.FILE || largeDirectory ? LittleEndian.u32(b, I_SIZE_HIGH) << 32 : 0;
    long aclHigh =
        superblock.features().hasIncompat(INCOMPAT_64BIT)
            ? (long) LittleEndian.u16(b, I_FILE_ACL_HIGH) << 32
            : 0;
    return new RawInode(
        number,
        type,
        sizeHigh | LittleEndian.u32(b, I_SIZE_LO),
        LittleEndian.u16(b, I_LINKS_COUNT),
        LittleEndian.i32(b, I_FLAGS),
        aclHigh | LittleEndian.u32(b, I_FILE_ACL_LO),
        b.length > GOOD_OLD_INODE_SIZE ? LittleEndian.u16(b, I_EXTRA_ISIZE) : -1,
        b);
  }

  boolean has(int flag) {
    return (flags & flag) != 0;
  }

  /** Converts a validated inode to the common form. */
  Inode toInode(FileType known) {
    boolean sized =
        known == FileType.FILE || known == FileType.DIRECTORY || known == FileType.SYMLINK;
    boolean device = known == FileType.CHARACTER_DEVICE || known == FileType.BLOCK_DEVICE;
    int extra = hasExtra(I_MTIME_EXTRA) ? LittleEndian.i32(bytes, I_MTIME_EXTRA) : 0;
    int nanos = extra >>> EPOCH_BITS;
    return new Inode(
        number,
        known,
        LittleEndian.u16(bytes, I_MODE) & PERMISSIONS,
        LittleEndian.u16(bytes, I_UID) | ((long) LittleEndian.u16(bytes, I_UID_HIGH) << 16),
        LittleEndian.u16(bytes, I_GID) | ((long) LittleEndian.u16(bytes, I_GID_HIGH) << 16),
        sized ? size : 0,
        LittleEndian.i32(bytes, I_MTIME) + ((long) (extra & EPOCH_MASK) << 32),
        nanos < NANOS_PER_SECOND ? nanos : 0,
        links,
        device ? deviceMajor() : 0,
        device ? deviceMinor() : 0);
  }

  /** Whether i_extra_isize covers the four bytes at {@code offset}. */
  private boolean hasExtra(int offset) {
    return extraSize >= 0
        && GOOD_OLD_INODE_SIZE + extraSize >= offset + Integer.BYTES
        && offset + Integer.BYTES <= bytes.length;
  }

  /** i_block[0] holds 8 and 8 bits, or is zero and i_block[1] holds 12 and 20. */
  private int deviceMajor() {
    int old = LittleEndian.i32(bytes, I_BLOCK);
    return old != 0 ? (old >>> 8) & 0xFF : (LittleEndian.i32(bytes, I_BLOCK + 4) >>> 8) & 0xFFF;
  }

  private int deviceMinor() {
    int old = LittleEndian.i32(bytes, I_BLOCK);
    if (old != 0) {
      return old & 0xFF;
    }
    int device = LittleEndian.i32(bytes, I_BLOCK + 4);
    return (device & 0xFF) | ((device >>> 12) & 0xFFF00);
  }
}
