package io.intarsia.library.checkin.plan;

import java.util.Set;

/**
 * Options for planning.
 *
 * @param index whether to look for file systems
 * @param dropFreeSpace whether to store free blocks as zeros
 * @param dropJunk additional data to store as zeros
 */
public record PlanOptions(boolean index, boolean dropFreeSpace, Set<Junk> dropJunk) {
  public PlanOptions {
    dropJunk = Set.copyOf(dropJunk);
  }

  /** Looks for file systems and drops nothing. */
  public static PlanOptions exact() {
    return new PlanOptions(true, false, Set.of());
  }

  boolean drops() {
    return dropFreeSpace || !dropJunk.isEmpty();
  }
}
