package io.intarsia.library.checkin.plan;

/**
 * Limits on the memory used to plan one image, and on how much data its file systems may claim. A
 * file or file system that exceeds them is stored as blocks, which reduces deduplication but is
 * still correct.
 */
public final class PlanLimits {
  /** Files and directories of an image, if there is memory for them. */
  static final int MAX_INODES = 64_000_000;

  /** Claims of an image, if there is memory for them. */
  static final int MAX_CLAIMS = 2 * MAX_INODES;

  /** Partitions, volumes and file systems in files. */
  static final int MAX_REGIONS = 16_384;

  /** File systems in files. */
  public static final int MAX_NESTED = 64;

  /**
   * The maximum logical size of a file whose chunks are listed. A larger sparse file would have too
   * many holes to list.
   */
  static final long MAX_CONTENT_BYTES = 1L << 47;

  private static final int CLAIMED_RATIO = 2;
  private static final int DECOMPRESSED_RATIO = 16;
  private static final long DECOMPRESSED_BASE_BYTES = 64L << 20;

  private PlanLimits() {}

  /** About how many files an image may have, given the memory that is available at this moment. */
  public static int maxFiles() {
    return (int) Math.min(MAX_INODES, PlanMemory.room() / PlanMemory.bytes(1, 1));
  }

  /** The memory of a directory entry while its directory is sorted. */
  public static long entryBytes(byte[] name) {
    return name.length + 40L;
  }

  /**
   * The limit for bytes that contents may claim on a disk of this size. Bytes shared by different
   * files count once per file, which bounds malicious overlaps.
   */
  static long claimable(long bytes) {
    return bytes * CLAIMED_RATIO;
  }

  /**
   * The limit for content bytes that may be decompressed from a disk of this size, which bounds
   * compression bombs. Tiny file systems may legitimately hold many times their size in zeros.
   */
  static long decompressible(long bytes) {
    return bytes * DECOMPRESSED_RATIO + DECOMPRESSED_BASE_BYTES;
  }
}
