package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.work.Budget;

/**
 * Limits on the memory used to plan one image; {@link Allowances} limits the work. A file or file
 * system that exceeds them is stored as blocks, which reduces deduplication but is still correct.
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

  /** Known bytes of a file that may always be read for the sake of its SHA-256. */
  private static final long MIN_HASH_BUDGET_BYTES = 256 << 10;

  private static final int HASH_BUDGET_PER_NEW_BYTE = 8;

  /** The paths of hard links may always take this much memory. */
  private static final int MIN_LINKED_PATH_BYTES = 32 << 20;

  /** Beyond that, their average is limited, since a small malicious image could have terabytes. */
  private static final int LINKED_PATH_BYTES_PER_FILE = 512;

  /** Stored versions contain these texts, and {@link #isReachedIn} must keep recognizing them. */
  static final String TOO_MUCH_CLAIMED = "file extents far exceed the disk size";

  static final String TOO_MUCH_DECOMPRESSED = "the total file size far exceeds the disk size";

  private PlanLimits() {}

  /** Whether a message about a partition says that a limit has kept files out of its listing. */
  public static boolean isReachedIn(String message) {
    return TooLargeException.isReasonIn(message)
        || message.contains(TOO_MUCH_CLAIMED)
        || message.contains(TOO_MUCH_DECOMPRESSED);
  }

  /** Whether the hard links among this many files may have paths of this total size. */
  public static boolean allowsLinkedPaths(long bytes, long files) {
    return bytes <= MIN_LINKED_PATH_BYTES
        || bytes <= Math.min(files * LINKED_PATH_BYTES_PER_FILE, Budget.capacity() / 16);
  }

  /**
   * Whether the known part of a file is cheap enough to read for its SHA-256. Without a limit, one
   * line appended to a log would cost a read of the whole file.
   */
  public static boolean isWorthRereading(long knownBytes, long newBytes) {
    return knownBytes <= Math.max(MIN_HASH_BUDGET_BYTES, HASH_BUDGET_PER_NEW_BYTE * newBytes);
  }

  /** About how many files an image may have, given the memory that is available at this moment. */
  public static int maxFiles() {
    return (int) Math.min(MAX_INODES, PlanMemory.room() / PlanMemory.bytes(1, 1));
  }

  /** The memory of a directory entry while its directory is sorted. */
  public static long entryBytes(byte[] name) {
    return name.length + 40L;
  }
}
