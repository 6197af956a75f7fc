package io.intarsia.formats.filesystem.xfs.log;

import io.intarsia.bytes.BigEndian;
import org.jspecify.annotations.Nullable;

/** The offsets of the LSN, UUID and little-endian checksum in a kind of version 5 block. */
record BlockKind(int lsn, int uuid, int crc) {
  static final BlockKind INODE = new BlockKind(112, 160, 100);
  private static final BlockKind SUPERBLOCK = new BlockKind(240, 32, 224);
  private static final BlockKind AGF = new BlockKind(208, 64, 216);
  private static final BlockKind AGI = new BlockKind(320, 296, 312);
  private static final BlockKind AGFL = new BlockKind(24, 8, 32);
  private static final BlockKind SHORT_TREE = new BlockKind(24, 32, 52);
  private static final BlockKind LONG_TREE = new BlockKind(32, 40, 64);
  private static final BlockKind DIRECTORY = new BlockKind(16, 24, 4);
  private static final BlockKind LINK = new BlockKind(48, 16, 12);
  private static final BlockKind INDEX = new BlockKind(24, 32, 12);

  /** Where leaves and nodes of directories and attributes have their magic. */
  private static final int INDEX_MAGIC = 8;

  /** The kind of a block by its magic, or null when it is none of these. */
  static @Nullable BlockKind of(byte[] block) {
    return switch (BigEndian.i32(block, 0)) {
      case 0x58465342 -> SUPERBLOCK;
      case 0x58414746 -> AGF;
      case 0x58414749 -> AGI;
      case 0x5841464C -> AGFL;
      // AB3B, AB3C, IAB3, FIB3, RMB3, R3FC
      case 0x41423342, 0x41423343, 0x49414233, 0x46494233, 0x524D4233, 0x52334643 -> SHORT_TREE;
      case 0x424D4133 -> LONG_TREE;
      // XDB3, XDD3, XDF3
      case 0x58444233, 0x58444433, 0x58444633 -> DIRECTORY;
      case 0x58534C4D -> LINK;
      default ->
          switch (BigEndian.u16(block, INDEX_MAGIC)) {
            case 0x3DF1, 0x3DFF, 0x3EBE, 0x3BEE -> INDEX;
            default -> null;
          };
    };
  }
}
