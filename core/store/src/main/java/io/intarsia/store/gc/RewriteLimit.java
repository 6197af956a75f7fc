package io.intarsia.store.gc;

/** How much live data a garbage collection may copy into new packs. */
public enum RewriteLimit {
  /** As much as the store's settings call for. */
  NONE,
  /** In proportion to the data added since the last run, because a mirror uploads each new pack. */
  NEW_DATA
}
