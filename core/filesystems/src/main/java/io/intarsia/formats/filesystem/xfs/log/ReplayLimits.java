package io.intarsia.formats.filesystem.xfs.log;

import io.intarsia.bytes.work.Budget;
import io.intarsia.formats.UnsupportedException;

/**
 * Bounds the work for a malicious log. The limits grow with the records that the log really has,
 * and exceed what Linux can cause with them.
 */
final class ReplayLimits {
  /** A table may take about an eighth of the heap, at 100 bytes for each entry. */
  private static final long MAX_ENTRIES = Math.max(1 << 18, Budget.maxHeap() / 800);

  private final String where;
  private long writableBytes = 4L << 30;
  private long loadableBytes = 256L << 20;
  private long storableBytes = 64L << 20;

  ReplayLimits(String where) {
    this.where = where;
  }

  /** Raises the limits for valid records of this length. */
  void allow(long logBytes) {
    writableBytes += 16 * logBytes;
    loadableBytes += 64 * logBytes;
    storableBytes += 8 * logBytes;
  }

  /** Charges bytes that are changed or checksummed. */
  void write(int bytes) throws UnsupportedException {
    writableBytes = remaining(writableBytes, bytes);
  }

  /** Charges a page that is read or decompressed. */
  void load(int bytes) throws UnsupportedException {
    loadableBytes = remaining(loadableBytes, bytes);
  }

  /** Charges scratch space. */
  void store(int bytes) throws UnsupportedException {
    storableBytes = remaining(storableBytes, bytes);
  }

  private long remaining(long allowed, int bytes) throws UnsupportedException {
    if (bytes > allowed) {
      throw new UnsupportedException(where, "the changes far exceed the size of the log");
    }
    return allowed - bytes;
  }

  /** Throws if a table has outgrown its share of the heap. */
  static void requireMemory(String where, long entries) throws UnsupportedException {
    if (entries > MAX_ENTRIES) {
      throw new UnsupportedException(where, "not enough memory for the changes in the log");
    }
  }
}
