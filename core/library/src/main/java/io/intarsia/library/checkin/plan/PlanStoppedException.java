package io.intarsia.library.checkin.plan;

import java.io.IOException;

/** Planning was cancelled; see {@link Planner#stop}. */
public final class PlanStoppedException extends IOException {
  private static final long serialVersionUID = 1L;

  PlanStoppedException() {
    super("the disk scan was cancelled");
  }
}
