package io.intarsia.formats.filesystem.xfs.log;

import static io.intarsia.formats.filesystem.xfs.log.LogLayout.*;

import io.intarsia.bytes.BigEndian;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.PagedSource;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.MalformedException;
import java.io.IOException;

/**
 * The log as a ring of 512-byte blocks. Each holds its cycle (the number of wraps so far) in its
 * first word, or in its second at the start of a record.
 */
record LogRing(ByteSource log, int blocks) {
  private static final int MAX_CACHE_BYTES = 4 << 20;

  /** The internal log of a file system. */
  static LogRing of(Geometry geometry) throws IOException {
    ByteSource whole = geometry.fileSystem();
    long count = geometry.logBytes() / BASIC_BLOCK;
    boolean plausible =
        Ranges.fits(geometry.logOffset(), geometry.logBytes(), whole.size())
            && count > 0
            && count <= MAX_LOG_BLOCKS;
    if (!plausible) {
      throw new MalformedException(
          whole.description(), "the log lies outside the file system, or is too large");
    }
    ByteSource log = whole.slice("log", geometry.logOffset(), geometry.logBytes());
    return new LogRing(new PagedSource(log, MAX_CACHE_BYTES), (int) count);
  }

  String description() {
    return log.description();
  }

  /** The block at a signed distance from another, wrapping around the log. */
  int after(int block, long distance) {
    return (int) Math.floorMod(block + distance, (long) blocks);
  }

  /** Bytes of consecutive blocks, around the ring; {@code count} is bounded by the caller. */
  byte[] read(int block, int count) throws IOException {
    byte[] bytes = new byte[count * BASIC_BLOCK];
    int first = Math.min(count, blocks - block);
    log.read((long) block * BASIC_BLOCK, bytes, 0, first * BASIC_BLOCK);
    if (first < count) {
      int rest = count - first;
      log.read(0, bytes, first * BASIC_BLOCK, rest * BASIC_BLOCK);
    }
    return bytes;
  }

  boolean beginsRecord(int block) throws IOException {
    return BigEndian.i32(read(block, 1), 0) == RECORD_MAGIC;
  }

  long cycle(int block) throws IOException {
    byte[] bytes = read(block, 1);
    int word = BigEndian.i32(bytes, 0);
    return word == RECORD_MAGIC ? BigEndian.u32(bytes, H_CYCLE) : Integer.toUnsignedLong(word);
  }
}
