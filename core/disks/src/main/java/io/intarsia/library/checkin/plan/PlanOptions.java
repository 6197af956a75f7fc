package io.intarsia.library.checkin.plan;

import java.util.EnumSet;
import java.util.Set;

/** Whether to look for file systems, and which free space and junk to store as zeros. */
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

  /** The junk to look for. Whatever is dropped, a hibernated system may depend on it. */
  Set<Junk> junkToFind() {
    return drops() ? EnumSet.allOf(Junk.class) : Set.of();
  }
}
