package io.intarsia.store.gc;

/**
 * How much live data a garbage collection may copy into new packs.
 *
 * @param shortageBytes the space to free even if the budget does not cover that
 */
public record RewriteLimit(boolean hasBudget, long shortageBytes) {
  /** As much as the store's settings call for. */
  public static final RewriteLimit NONE = new RewriteLimit(false, 0);

  /** In proportion to the data added since the last run, because a mirror uploads each new pack. */
  public static final RewriteLimit NEW_DATA = toFree(0);

  /** Like {@link #NEW_DATA}, or as much as it takes to free these bytes if that is more. */
  public static RewriteLimit toFree(long bytes) {
    return new RewriteLimit(true, Math.max(0, bytes));
  }

  RewriteLimit afterFreeing(long bytes) {
    return new RewriteLimit(hasBudget, Math.max(0, shortageBytes - bytes));
  }
}
