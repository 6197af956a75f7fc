package io.intarsia.formats.filesystem.xfs.log;

import static io.intarsia.formats.filesystem.xfs.log.LogLayout.*;

import io.intarsia.bytes.BigEndian;
import io.intarsia.bytes.LittleEndian;
import java.io.IOException;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** A record's body. The first word of each of its blocks is stored in the record's headers. */
record RecordBody(LogRecord record, byte[] headers, byte[] stored) {
  static RecordBody read(LogRing ring, LogRecord record) throws IOException {
    return new RecordBody(
        record,
        ring.read(record.block(), record.headerBlocks()),
        ring.read(ring.after(record.block(), record.headerBlocks()), record.bodyBlocks()));
  }

  /** Checks headers and body. A missing checksum, as mkfs.xfs writes it, also passes. */
  boolean checksumIsValid() {
    int expected = LittleEndian.i32(headers, H_CRC);
    return expected == 0 || sum(H_END) == expected || sum(H_END_UNALIGNED) == expected;
  }

  private int sum(int headerLength) {
    CRC32C crc = new CRC32C();
    crc.update(headers, 0, H_CRC);
    crc.update(new byte[Integer.BYTES]);
    int rest = H_CRC + Integer.BYTES;
    crc.update(headers, rest, headerLength - rest);
    for (int i = 1; i < record.headerBlocks(); i++) {
      crc.update(headers, i * BASIC_BLOCK, XH_END);
    }
    crc.update(stored, 0, record.length());
    return (int) crc.getValue();
  }

  /** The operations, with the words that the cycle number displaced restored. */
  byte[] bytes() {
    byte[] bytes = stored.clone();
    for (int i = 0; i < record.bodyBlocks(); i++) {
      int header = i / CYCLES_PER_HEADER;
      if (header >= record.headerBlocks()) {
        break;
      }
      int words = header == 0 ? H_CYCLE_DATA : header * BASIC_BLOCK + XH_CYCLE_DATA;
      int word = BigEndian.i32(headers, words + i % CYCLES_PER_HEADER * Integer.BYTES);
      BigEndian.put32(bytes, i * BASIC_BLOCK, word);
    }
    return Arrays.copyOf(bytes, record.length());
  }
}
