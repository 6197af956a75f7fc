package io.intarsia.library.checkin.plan;

/** The state that all file systems of an image contribute to, and whether a disk is remote. */
record PlanState(
    Contents contents, Claims claims, PlanTotals totals, PlanMemory memory, boolean isRemote) {}
