package io.intarsia.library.maintenance;

/**
 * What gc did, or would do.
 *
 * @param freedBytes on disk
 * @param waitingBytes condemned, to be freed by a later gc once the processes that may use them
 *     have ended
 * @param blockedBytes of packs that could not be rewritten or deleted because the disk is full
 * @param rewrittenPacks packs whose live chunks were moved to free the rest
 * @param keptBytes deleted, but kept by a cluster for a time, so that backups find them
 */
public record GcResult(
    long freedBytes,
    long waitingBytes,
    long blockedBytes,
    int rewrittenPacks,
    boolean dryRun,
    long keptBytes) {
  /** What was done where nothing is kept. */
  public GcResult(
      long freedBytes, long waitingBytes, long blockedBytes, int rewrittenPacks, boolean dryRun) {
    this(freedBytes, waitingBytes, blockedBytes, rewrittenPacks, dryRun, 0);
  }
}
