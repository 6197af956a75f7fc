package io.intarsia.bytes;

import static io.intarsia.bytes.BlockReadAhead.BLOCK;

/**
 * Decides how much to fetch around a guest's read. File systems keep related files together, so the
 * surrounding area saves round trips. Each byte that the guest reads earns credit for it: a short
 * job moves little data, and so does one that makes no use of the neighbors. Not thread-safe.
 */
final class GuestReads {
  static final int MIN_AREA_BYTES = 256 << 10;
  static final int MAX_AREA_BYTES = 4 << 20;
  private static final int MAX_CREDIT_BYTES = 256 << 20;

  /** Installing a package with apt reads a sixth of the largest areas that it touches. */
  private static final int CREDIT_PER_BYTE = 10;

  private static final int RECENT_BLOCKS = 384;
  private static final int SHORT_JOB_BYTES = 128 << 20;

  private final RecentlyUsed<Long, Boolean> recent = new RecentlyUsed<>(RECENT_BLOCKS);
  private long creditBytes = MAX_AREA_BYTES;
  private long fetchedBytes;

  void read(long from, long to) {
    creditBytes = Math.min(MAX_CREDIT_BYTES, creditBytes + CREDIT_PER_BYTE * (to - from));
    for (long block = from / BLOCK; block * BLOCK < to; block++) {
      recent.put(block, true);
    }
  }

  void fetched(int bytes) {
    creditBytes = Math.max(0, creditBytes - bytes);
    fetchedBytes += bytes;
  }

  /** Whether the delay of each read still matters more than the number of requests. */
  boolean isShortJob() {
    return fetchedBytes < SHORT_JOB_BYTES;
  }

  /** Whether the guest has recently read from a block. */
  boolean hasRead(long block) {
    return recent.known(block) != null;
  }

  /** A power of two. */
  long areaBytes() {
    return Long.highestOneBit(Math.clamp(creditBytes / 2, MIN_AREA_BYTES, MAX_AREA_BYTES));
  }
}
