package io.intarsia.store.gc;

/**
 * How much live data a garbage collection may copy into new packs.
 *
 * @param shortageBytes the space to free even if the budget does not cover that
 * @param retainedBytes the size of the deleted files that the store still retains
 */
public record RewriteLimit(Cost cost, long shortageBytes, long retainedBytes) {
  /** As much as the store's settings call for. */
  public static final RewriteLimit NONE = new RewriteLimit(Cost.NONE, 0, 0);

  /** In proportion to the data added since the last run, because a mirror uploads each new pack. */
  public static final RewriteLimit NEW_DATA = toFree(0);

  /** What rewriting a pack costs, besides time. */
  public enum Cost {
    NONE,
    /** A mirror receives the new pack. */
    UPLOAD,
    /** The old pack stays beside the new one for {@code gc.keep-days}. */
    RETENTION
  }

  /** Like {@link #NEW_DATA}, or as much as it takes to free these bytes if that is more. */
  public static RewriteLimit toFree(long bytes) {
    return new RewriteLimit(Cost.UPLOAD, Math.max(0, bytes), 0);
  }

  /** Also in proportion to the new data, for a store that retains these bytes of deleted files. */
  public static RewriteLimit retaining(long bytes) {
    return new RewriteLimit(Cost.RETENTION, 0, bytes);
  }

  RewriteLimit afterFreeing(long bytes) {
    return new RewriteLimit(cost, Math.max(0, shortageBytes - bytes), retainedBytes);
  }
}
