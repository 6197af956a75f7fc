package io.intarsia.library.maintenance;

/**
 * The result of a garbage collection or its dry run.
 *
 * @param freedBytes disk space freed
 * @param waitingBytes bytes pending deletion, which a later run frees once the processes that may
 *     use them have exited
 * @param blockedBytes bytes in packs that could not be rewritten or deleted because the disk is
 *     full
 * @param rewrittenPacks the number of packs whose live chunks were moved to free the rest
 * @param keptBytes deleted bytes that a cluster retains for a time, so that its backups remain
 *     usable
 * @param deferredBytes garbage that was left to limit the uploads to a mirror or a bucket; {@code
 *     optimize} frees it
 */
public record GcResult(
    long freedBytes,
    long waitingBytes,
    long blockedBytes,
    int rewrittenPacks,
    boolean dryRun,
    long keptBytes,
    long deferredBytes) {}
