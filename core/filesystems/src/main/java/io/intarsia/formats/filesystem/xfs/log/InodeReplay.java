package io.intarsia.formats.filesystem.xfs.log;

import static io.intarsia.formats.filesystem.xfs.log.InodeLayout.*;
import static io.intarsia.formats.filesystem.xfs.log.LogLayout.BASIC_BLOCK;

import io.intarsia.bytes.BigEndian;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.MalformedException;
import java.io.IOException;

/**
 * Replays inode items (struct xfs_inode_log_format): always the core, and each fork that changed.
 */
final class InodeReplay {
  private final Geometry geometry;
  private final Overlay overlay;
  private final CancelledBuffers cancelled;
  private final String where;
  private final int coreSize;

  InodeReplay(Geometry geometry, Overlay overlay, CancelledBuffers cancelled) {
    this.geometry = geometry;
    this.overlay = overlay;
    this.cancelled = cancelled;
    this.where = overlay.description();
    this.coreSize = geometry.isVersion5() ? CORE_V3 : CORE_V2;
  }

  /** First pass: records the inode as needed. */
  void prepare(LogItem item) throws IOException {
    overlay.expect(diskOffset(item.format(ILF_SIZE_UNPADDED)), geometry.inodeSize());
  }

  private static int missingPadding(byte[] format) {
    return format.length < ILF_SIZE ? ILF_SIZE - ILF_SIZE_UNPADDED : 0;
  }

  private static long diskOffset(byte[] format) {
    int shift = missingPadding(format);
    return LittleEndian.i64(format, ILF_BLKNO - shift) * BASIC_BLOCK
        + LittleEndian.u32(format, ILF_BOFFSET - shift);
  }

  /** Returns false if blocks taken over from another inode still name the old owner. */
  boolean replay(LogItem item, long lsn) throws IOException {
    byte[] format = item.format(ILF_SIZE_UNPADDED);
    int shift = missingPadding(format);
    int fields = LittleEndian.i32(format, ILF_FIELDS);
    long address = LittleEndian.i64(format, ILF_BLKNO - shift);
    if (cancelled.contains(address, LittleEndian.u32(format, ILF_LEN - shift))) {
      return true;
    }
    check(address >= 0 && address <= Long.MAX_VALUE / BASIC_BLOCK - 1, "place");
    long start = diskOffset(format);
    overlay.require(start, geometry.inodeSize());
    byte[] inode = overlay.read(start, geometry.inodeSize());
    check(item.regions() > 1, "number of regions");
    byte[] core = item.region(1);
    check(core.length >= (coreSize == CORE_V2 ? DI_NEXT_UNLINKED : CORE_V3), "length of the core");
    check(BigEndian.u16(inode, 0) == DI_MAGIC, "inode address");
    check(LittleEndian.u16(core, 0) == DI_MAGIC, "core magic number");
    check(core[DI_VERSION] == 3 == geometry.isVersion5(), "version");
    if (isNewerOnDisk(inode, core, lsn)) {
      return true;
    }
    InodeCore.put(core, inode, lsn);
    if ((fields & ILOG_DEV) != 0) {
      BigEndian.put32(inode, coreSize, LittleEndian.i32(format, ILF_RDEV - shift));
    }
    forks(item, fields, inode);
    if (geometry.isVersion5()) {
      Checksum.put(inode, BlockKind.INODE.crc());
    }
    overlay.write(start, inode, 0, inode.length);
    return (fields & (ILOG_DOWNER | ILOG_AOWNER)) == 0;
  }

  /** Compares LSNs in version 5, and otherwise the flush counters, which wrap around. */
  private boolean isNewerOnDisk(byte[] inode, byte[] core, long lsn) {
    if (geometry.isVersion5()) {
      long written = BigEndian.i64(inode, DI_LSN);
      return written != 0 && written != -1 && Long.compareUnsigned(written, lsn) > 0;
    }
    int logged = LittleEndian.u16(core, DI_FLUSHITER);
    int written = BigEndian.u16(inode, DI_FLUSHITER);
    boolean wrapped = written == MAX_FLUSHITER && logged < MAX_FLUSHITER >> 1;
    return logged < written && !wrapped;
  }

  private void forks(LogItem item, int fields, byte[] inode) throws IOException {
    int split = (inode[DI_FORKOFF] & 0xFF) * FORKOFF_UNIT;
    int end = split == 0 ? inode.length : coreSize + split;
    check(end <= inode.length, "attribute fork offset");
    int region = 2;
    if ((fields & ILOG_DFORK) != 0 && region < item.regions()) {
      if (inode[DI_FORMAT] != FORMAT_METADATA_TREE) { // has another layout, and is never read
        fork(item.region(region), (fields & ILOG_DBROOT) != 0, inode, coreSize, end);
      }
      region++;
    }
    if ((fields & ILOG_AFORK) != 0 && region < item.regions()) {
      fork(item.region(region), (fields & ILOG_ABROOT) != 0, inode, end, inode.length);
    }
  }

  private void fork(byte[] bytes, boolean root, byte[] inode, int start, int end)
      throws IOException {
    if (root) {
      root(bytes, inode, start, end);
    } else {
      check(bytes.length <= end - start, "length of data or attributes");
      System.arraycopy(bytes, 0, inode, start, bytes.length);
    }
  }

  /** Converts an in-memory B+tree root, which has a full block header, to the inode's format. */
  private void root(byte[] bytes, byte[] inode, int start, int end) throws IOException {
    int header = geometry.isVersion5() ? BMBT_HEADER_SIZE_V5 : BMBT_HEADER_SIZE;
    check(bytes.length >= header, "root of a tree");
    int records = BigEndian.u16(bytes, BB_LEVEL + 2);
    int capacity = (bytes.length - header) / (KEY_SIZE + POINTER_SIZE);
    int capacityOnDisk = (end - start - BMDR_HEADER_SIZE) / (KEY_SIZE + POINTER_SIZE);
    check(records <= capacity && records <= capacityOnDisk, "root of a tree");
    System.arraycopy(bytes, BB_LEVEL, inode, start, BMDR_HEADER_SIZE);
    int keys = start + BMDR_HEADER_SIZE;
    System.arraycopy(bytes, header, inode, keys, records * KEY_SIZE);
    System.arraycopy(
        bytes,
        header + capacity * KEY_SIZE,
        inode,
        keys + capacityOnDisk * KEY_SIZE,
        records * POINTER_SIZE);
  }

  private void check(boolean valid, String what) throws MalformedException {
    if (!valid) {
      throw new MalformedException(where, "log: inode: bad " + what);
    }
  }
}
