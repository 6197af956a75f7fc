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

  public static final GcPolicy DEFAULT = new GcPolicy(50, 3, 0, 14, 7);

  /**
   * @throws IllegalArgumentException if a value is out of its range
   */
  public GcPolicy {
    if (rewriteBelow < 0 || rewriteBelow > 100) {
      throw new IllegalArgumentException(
          "gc.rewrite-below must be between 0 and 100 percent, not " + rewriteBelow);
    }
    if (slack < 0 || slack > 1000) {
      throw new IllegalArgumentException(
          "gc.slack must be between 0 and 1000 percent, not " + slack);
    }
    if (auto < 0 || auto > 100) {
      throw new IllegalArgumentException(
          "gc.auto must be off or between 1 and 100 percent, not " + auto);
    }
    if (keepDays < 0 || keepDays > MAX_KEEP_DAYS) {
      throw new IllegalArgumentException(
          "gc.keep-days must be between 0 and " + MAX_KEEP_DAYS + ", not " + keepDays);
    }
    if (undeleteDays < 0 || undeleteDays > MAX_KEEP_DAYS) {
      throw new IllegalArgumentException(
          "undelete.days must be between 0 and " + MAX_KEEP_DAYS + ", not " + undeleteDays);
    }
  }
}
