package io.intarsia.store;

/**
 * How much garbage gc tolerates, in percent, to avoid copying a lot to free a little.
 *
 * @param rewriteBelow packs with a smaller live share are always rewritten, 0 to 100
 * @param slack packs are rewritten, largest dead share first, until the dead bytes are at most this
 *     share of the live bytes, 0 to 1000
 * @param auto dead share of the store at which a removal triggers gc, 1 to 100; 0 for never
 * @param keepDays how long a cluster retains deleted blobs for its database backups, 0 to 3650
 * @param undeleteDays how long gc keeps the data of removed versions, 0 to 3650
 */
public record GcPolicy(int rewriteBelow, int slack, int auto, int keepDays, int undeleteDays) {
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
    if (undeleteDays < 0 || undeleteDays > MAX_KEEP_DAYS) {
      throw new IllegalArgumentException(
          "removed versions can be kept for 0 to " + MAX_KEEP_DAYS + " days, not " + undeleteDays);
    }
  }

  /** Does not keep removed versions. */
  public GcPolicy(int rewriteBelow, int slack, int auto, int keepDays) {
    this(rewriteBelow, slack, auto, keepDays, 0);
  }
}
