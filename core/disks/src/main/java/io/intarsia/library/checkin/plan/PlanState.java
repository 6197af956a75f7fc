package io.intarsia.library.checkin.plan;

/**
 * The state that all file systems of an image contribute to.
 *
 * @param isRemote whether a disk is remote
 * @param findsSharing whether snapshots and partial copies are compared with their originals
 */
record PlanState(
    DiskContents contents,
    ClaimedRanges claims,
    PlanTotals totals,
    PlanMemory memory,
    boolean isRemote,
    boolean findsSharing) {}
