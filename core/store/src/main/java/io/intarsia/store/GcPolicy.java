package io.intarsia.store;

/**
 * How much dead data gc leaves, so that it does not copy much to free little. In percent.
 *
 * @param rewriteBelow a pack of which less than this is live is rewritten in any case, 0 to 100
 * @param slack packs are rewritten, those with the largest dead share first, until what is left of
 *     dead bytes is at most this much of the live ones, 0 to 1000
 * @param auto gc runs by itself after a removal once this much of the store is dead, 1 to 100; 0:
 *     never
 * @param keepDays how long a cluster keeps the objects of deleted blobs, so that backups of its
 *     database find them, 0 to 3650
 */
public record GcPolicy(int rewriteBelow, int slack, int auto, int keepDays) {
  private static final int MAX_KEEP_DAYS = 3650;

  public static final GcPolicy DEFAULT = new GcPolicy(50, 3, 0, 14);

  /**
   * @throws IllegalArgumentException if a value is out of its range
   */
  public GcPolicy {
    if (rewriteBelow < 0 || rewriteBelow > 100) {
      throw new IllegalArgumentException(
          "the repack threshold must be 0 to 100 % live data, not " + rewriteBelow);
    }
    if (slack < 0 || slack > 1000) {
      throw new IllegalArgumentException(
          "the unused data that gc may leave must be 0 to 1000 %, not " + slack);
    }
    if (auto < 0 || auto > 100) {
      throw new IllegalArgumentException(
          "the threshold for automatic gc must be 1 to 100 % unused data, not " + auto);
    }
    if (keepDays < 0 || keepDays > MAX_KEEP_DAYS) {
      throw new IllegalArgumentException(
          "deleted files can be kept for 0 to " + MAX_KEEP_DAYS + " days, not " + keepDays);
    }
  }

  /** A policy with the usual time for which deleted objects are kept. */
  public GcPolicy(int rewriteBelow, int slack, int auto) {
    this(rewriteBelow, slack, auto, DEFAULT.keepDays);
  }
}
