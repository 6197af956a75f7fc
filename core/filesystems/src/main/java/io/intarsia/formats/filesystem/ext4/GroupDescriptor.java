package io.intarsia.formats.filesystem.ext4;

import static io.intarsia.formats.filesystem.ext4.Ext4Layout.*;

import io.intarsia.bytes.LittleEndian;

/** A group descriptor with unchecked block numbers; 32-byte ones have a 16-bit bitmap checksum. */
record GroupDescriptor(
    long blockBitmap,
    long inodeBitmap,
    long inodeTable,
    long freeClusters,
    int flags,
    int bitmapChecksum,
    int checksum) {

  static GroupDescriptor parse(byte[] b, int size) {
    boolean wide = size >= DESC_SIZE_64;
    int sumHigh = wide ? LittleEndian.u16(b, BG_BLOCK_BITMAP_CSUM_HI) << 16 : 0;
    int freeHigh = wide ? LittleEndian.u16(b, BG_FREE_BLOCKS_COUNT_HI) << 16 : 0;
    return new GroupDescriptor(
        number(b, BG_BLOCK_BITMAP_LO, wide, BG_BLOCK_BITMAP_HI),
        number(b, BG_INODE_BITMAP_LO, wide, BG_INODE_BITMAP_HI),
        number(b, BG_INODE_TABLE_LO, wide, BG_INODE_TABLE_HI),
        Integer.toUnsignedLong(freeHigh | LittleEndian.u16(b, BG_FREE_BLOCKS_COUNT_LO)),
        LittleEndian.u16(b, BG_FLAGS),
        sumHigh | LittleEndian.u16(b, BG_BLOCK_BITMAP_CSUM_LO),
        LittleEndian.u16(b, BG_CHECKSUM));
  }

  static long freeInodes(byte[] b) {
    long high = b.length >= DESC_SIZE_64 ? LittleEndian.u16(b, BG_FREE_INODES_COUNT_HI) : 0;
    return high << 16 | LittleEndian.u16(b, BG_FREE_INODES_COUNT_LO);
  }

  private static long number(byte[] b, int low, boolean wide, int high) {
    return LittleEndian.u32(b, low) | (wide ? LittleEndian.u32(b, high) << 32 : 0);
  }
}
