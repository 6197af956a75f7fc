package io.intarsia.formats.filesystem.xfs.log;

import io.intarsia.bytes.LittleEndian;
import java.util.zip.CRC32C;

/** Recomputes checksums, as Linux does when it writes replayed metadata. */
final class Checksum {
  private Checksum() {}

  /** Stores the checksum of all the bytes at offset {@code at}. */
  static void put(byte[] bytes, int at) {
    LittleEndian.put32(bytes, at, 0);
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    LittleEndian.put32(bytes, at, (int) crc.getValue());
  }
}
