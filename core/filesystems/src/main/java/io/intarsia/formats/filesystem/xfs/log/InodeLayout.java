package io.intarsia.formats.filesystem.xfs.log;

/** Offsets of inodes, on the disk and in the log, where numbers have the machine's byte order. */
final class InodeLayout {
  private InodeLayout() {}

  // struct xfs_inode_log_format; on some machines of 32 bits it has no padding before ilf_ino.
  static final int ILF_FIELDS = 4;
  static final int ILF_SIZE = 56;
  static final int ILF_SIZE_UNPADDED = 52;
  static final int ILF_RDEV = 24;
  static final int ILF_BLKNO = 40;
  static final int ILF_LEN = 48;
  static final int ILF_BOFFSET = 52;

  static final int ILOG_DDATA = 0x2;
  static final int ILOG_DEXT = 0x4;
  static final int ILOG_DBROOT = 0x8;
  static final int ILOG_DEV = 0x10;
  static final int ILOG_ADATA = 0x40;
  static final int ILOG_AEXT = 0x80;
  static final int ILOG_ABROOT = 0x100;
  static final int ILOG_DOWNER = 0x200;
  static final int ILOG_AOWNER = 0x400;
  static final int ILOG_DFORK = ILOG_DDATA | ILOG_DEXT | ILOG_DBROOT;
  static final int ILOG_AFORK = ILOG_ADATA | ILOG_AEXT | ILOG_ABROOT;

  // struct xfs_dinode, and struct xfs_log_dinode which has the same offsets.
  static final int DI_MAGIC = 0x494E;
  static final int DI_VERSION = 4;
  static final int DI_FORMAT = 5;
  static final int DI_BIG_NEXTENTS = 24;
  static final int DI_FLUSHITER = 30;
  static final int DI_ATIME = 32;
  static final int DI_MTIME = 40;
  static final int DI_CTIME = 48;
  static final int DI_NEXTENTS = 76;
  static final int DI_ANEXTENTS = 80;
  static final int DI_FORKOFF = 82;
  static final int DI_AFORMAT = 83;
  static final int DI_GEN = 92;
  static final int DI_NEXT_UNLINKED = 96;
  static final int DI_LSN = 112;
  static final int DI_FLAGS2 = 120;
  static final int DI_CRTIME = 144;
  static final int DI_INO = 152;
  static final int DI_UUID = 160;

  /** Length of the core before version 3; the log has it without the list of unlinked inodes. */
  static final int CORE_V2 = 100;

  static final int CORE_V3 = 176;
  static final int FORKOFF_UNIT = 8;
  static final int MAX_FLUSHITER = 0xFFFF;

  static final long DIFLAG2_BIGTIME = 0x8;
  static final long DIFLAG2_NREXT64 = 0x10;

  /** The data fork format of the realtime trees in the metadata directory. */
  static final int FORMAT_METADATA_TREE = 5;

  // Roots of B+trees: as in memory, and as in the inode.
  static final int BB_LEVEL = 4;
  static final int BMBT_HEADER_SIZE = 24;
  static final int BMBT_HEADER_SIZE_V5 = 72;
  static final int BMDR_HEADER_SIZE = 4;
  static final int KEY_SIZE = 8;
  static final int POINTER_SIZE = 8;
}
