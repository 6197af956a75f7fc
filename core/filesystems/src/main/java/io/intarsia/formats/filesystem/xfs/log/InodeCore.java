package io.intarsia.formats.filesystem.xfs.log;

import static io.intarsia.formats.filesystem.xfs.log.InodeLayout.*;

import io.intarsia.bytes.BigEndian;
import io.intarsia.bytes.LittleEndian;

/** Converts a logged inode core to its on-disk format. */
final class InodeCore {
  /** Magic, mode, both halves of the project, state of DMAPI, flags. */
  private static final int[] SHORTS = {0, 2, 20, 22, 88, 90};

  /** Owner, group, links, size of extents, mask of DMAPI, generation. */
  private static final int[] INTS = {8, 12, 16, 72, 84, DI_GEN};

  /** Size, blocks. */
  private static final int[] LONGS = {56, 64};

  private static final int[] TIMES = {DI_ATIME, DI_MTIME, DI_CTIME};
  private static final int DI_CHANGECOUNT = 104;
  private static final int DI_COWEXTSIZE = 128;

  private InodeCore() {}

  /** Copies a logged core into a disk inode, except for the unlinked list and the checksum. */
  static void put(byte[] core, byte[] inode, long lsn) {
    boolean isV3 = core[DI_VERSION] == 3;
    long flags2 = isV3 ? LittleEndian.i64(core, DI_FLAGS2) : 0;
    for (int at : SHORTS) {
      swap16(core, inode, at);
    }
    for (int at : INTS) {
      swap32(core, inode, at);
    }
    for (int at : LONGS) {
      swap64(core, inode, at);
    }
    inode[DI_VERSION] = core[DI_VERSION];
    inode[DI_FORMAT] = core[DI_FORMAT];
    inode[DI_FORKOFF] = core[DI_FORKOFF];
    inode[DI_AFORMAT] = core[DI_AFORMAT];
    for (int at : TIMES) {
      time(core, inode, at, flags2);
    }
    // The link count of version 1, or a metadata file type, which is not needed.
    BigEndian.put16(inode, DI_FORMAT + 1, 0);
    extents(core, inode, (flags2 & DIFLAG2_NREXT64) != 0);
    if (isV3) {
      swap64(core, inode, DI_CHANGECOUNT);
      BigEndian.put64(inode, DI_LSN, lsn);
      swap64(core, inode, DI_FLAGS2);
      swap32(core, inode, DI_COWEXTSIZE);
      time(core, inode, DI_CRTIME, flags2);
      swap64(core, inode, DI_INO);
      System.arraycopy(core, DI_UUID, inode, DI_UUID, LogLayout.UUID_LENGTH);
    }
  }

  /** Copies the extent counts, which are in different fields with nrext64. */
  private static void extents(byte[] core, byte[] inode, boolean wide) {
    swap32(core, inode, DI_NEXTENTS);
    if (wide) {
      swap64(core, inode, DI_BIG_NEXTENTS);
      BigEndian.put16(inode, DI_ANEXTENTS, 0);
    } else {
      BigEndian.put64(inode, DI_BIG_NEXTENTS, 0);
      swap16(core, inode, DI_ANEXTENTS);
    }
  }

  /** One number, or seconds and nanoseconds. */
  private static void time(byte[] core, byte[] inode, int at, long flags2) {
    if ((flags2 & DIFLAG2_BIGTIME) != 0) {
      swap64(core, inode, at);
    } else {
      swap32(core, inode, at);
      swap32(core, inode, at + Integer.BYTES);
    }
  }

  private static void swap16(byte[] from, byte[] to, int at) {
    BigEndian.put16(to, at, LittleEndian.u16(from, at));
  }

  private static void swap32(byte[] from, byte[] to, int at) {
    BigEndian.put32(to, at, LittleEndian.i32(from, at));
  }

  private static void swap64(byte[] from, byte[] to, int at) {
    BigEndian.put64(to, at, LittleEndian.i64(from, at));
  }
}
