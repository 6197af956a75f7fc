package io.intarsia.formats.filesystem.xfs;

import io.intarsia.bytes.LittleEndian;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The offsets of the self-describing metadata fields, which differ for each kind of version 5
 * block.
 *
 * @param crc the little-endian checksum of the whole block, computed with this field zeroed
 * @param blkno the block's own address in 512-byte units
 * @param uuid of the file system
 * @param owner inode or allocation group that the block belongs to
 * @param ownerBytes 4 or 8
 */
record BlockHeader(int crc, int blkno, int uuid, int owner, int ownerBytes) {
  static final BlockHeader LONG_TREE = new BlockHeader(64, 24, 40, 56, 8);
  static final BlockHeader SHORT_TREE = new BlockHeader(52, 16, 32, 48, 4);
  static final BlockHeader DIRECTORY = new BlockHeader(4, 8, 24, 40, 8);
  static final BlockHeader ATTRIBUTES = new BlockHeader(12, 16, 32, 48, 8);
  static final BlockHeader REMOTE = new BlockHeader(12, 40, 16, 32, 8);

  /** Whether two intact blocks differ at most in the LSN, which follows the address. */
  boolean haveSameContent(byte[] block, byte[] other) {
    byte[] stamped = other.clone();
    System.arraycopy(block, crc, stamped, crc, Integer.BYTES);
    System.arraycopy(block, blkno + Long.BYTES, stamped, blkno + Long.BYTES, Long.BYTES);
    return Arrays.equals(block, stamped)
        && checksumIsValid(block, crc)
        && checksumIsValid(other, crc);
  }

  /** Whether the checksum at {@code crcOffset} is that of all the bytes. */
  static boolean checksumIsValid(byte[] bytes, int crcOffset) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, crcOffset);
    for (int i = 0; i < Integer.BYTES; i++) {
      crc.update(0);
    }
    int rest = crcOffset + Integer.BYTES;
    crc.update(bytes, rest, bytes.length - rest);
    return (int) crc.getValue() == LittleEndian.i32(bytes, crcOffset);
  }
}
