package io.intarsia.formats.filesystem.udf;

import static io.intarsia.formats.filesystem.udf.UdfLayout.*;

import io.intarsia.bytes.LittleEndian;

/** The descriptor tag: an identifier, a checksum of the tag, and a CRC of the descriptor's body. */
final class Tag {
  private static final int POLYNOMIAL = 0x1021;

  private Tag() {}

  /** The tag identifier of a descriptor; -1 if its checksum or CRC is wrong. */
  static int read(byte[] bytes) {
    int length = LittleEndian.u16(bytes, TAG_CRC_LENGTH);
    boolean isValid =
        bytes[TAG_CHECKSUM] == checksum(bytes)
            && (length > bytes.length - TAG_BYTES
                || crc(bytes, length) == LittleEndian.u16(bytes, TAG_CRC));
    return isValid ? LittleEndian.u16(bytes, TAG_ID) : -1;
  }

  /** The sum of the tag's bytes, excluding the checksum field. */
  static byte checksum(byte[] bytes) {
    int sum = 0;
    for (int i = 0; i < TAG_BYTES; i++) {
      sum += i == TAG_CHECKSUM ? 0 : bytes[i];
    }
    return (byte) sum;
  }

  /** The CRC-16 (XMODEM) of the bytes after the tag. */
  static int crc(byte[] bytes, int length) {
    int crc = 0;
    for (int i = TAG_BYTES; i < TAG_BYTES + length; i++) {
      crc ^= (bytes[i] & 0xFF) << 8;
      for (int bit = 0; bit < 8; bit++) {
        crc = (crc & 0x8000) == 0 ? crc << 1 : (crc << 1) ^ POLYNOMIAL;
      }
    }
    return crc & 0xFFFF;
  }
}
