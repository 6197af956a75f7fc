package io.intarsia.formats.filesystem.xfs.log;

import static io.intarsia.formats.filesystem.xfs.log.LogLayout.BASIC_BLOCK;

import io.intarsia.bytes.BigEndian;
import java.io.IOException;
import java.util.Arrays;

/**
 * Reads operation data by log position, so that transactions need not be in memory. Keeps each
 * block's first word, which the cycle number displaced: 4 bytes per 512.
 */
final class LogBytes {
  private final LogRing ring;
  private final int[] words;

  LogBytes(LogRing ring) {
    this.ring = ring;
    this.words = new int[ring.blocks()];
  }

  /** Saves the record's displaced words, and returns its body with them restored. */
  byte[] open(LogRecord record, RecordBody body) {
    byte[] bytes = body.bytes();
    int first = record.block() + record.headerBlocks();
    for (int i = 0; i < record.bodyBlocks(); i++) {
      words[ring.after(first, i)] = BigEndian.i32(bytes, i * BASIC_BLOCK);
    }
    return bytes;
  }

  String description() {
    return ring.description();
  }

  /** The log offset of a byte in a record's body. */
  long logOffset(LogRecord record, int inBody) {
    int block = ring.after(record.block(), record.headerBlocks() + inBody / BASIC_BLOCK);
    return (long) block * BASIC_BLOCK + inBody % BASIC_BLOCK;
  }

  /** Bytes of one record. */
  byte[] read(long logOffset, int length) throws IOException {
    int first = (int) (logOffset / BASIC_BLOCK);
    int start = (int) (logOffset % BASIC_BLOCK);
    byte[] blocks = ring.read(first, Math.ceilDiv(start + length, BASIC_BLOCK));
    for (int i = 0; i * BASIC_BLOCK < blocks.length; i++) {
      BigEndian.put32(blocks, i * BASIC_BLOCK, words[ring.after(first, i)]);
    }
    return Arrays.copyOfRange(blocks, start, start + length);
  }
}
