package io.intarsia.library.maintenance;

/// The result of a garbage collection or its dry run.
///
/// @param freedBytes disk space freed or, with `--dry-run`, that would be freed; may be negative
///   while rewritten packs await deletion
/// @param waitingBytes space to be freed once the processes that may be using it have finished
/// @param blockedBytes size of packs that could not be rewritten or deleted because the disk is
///   full
/// @param keptBytes deleted files that a cluster retains in its bucket for
///   [backups](../guides/backup-store.md#a-cluster)
/// @param deferredBytes garbage that was left to [limit uploads to a
///   mirror](../guides/gc.md#stores-with-a-mirror), or [a cluster's
///   bucket](cluster-space.md#the-budget-of-gc)
public record GcResult(
    long freedBytes,
    long waitingBytes,
    long blockedBytes,
    int rewrittenPacks,
    boolean dryRun,
    long keptBytes,
    long deferredBytes) {}
