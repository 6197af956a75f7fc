package io.intarsia.store.gc;

/**
 * The result of a garbage collection, or the forecast of a dry run.
 *
 * @param freedBytes bytes of deleted packs, minus those of the packs that replaced them
 * @param waitingBytes bytes of condemned packs that wait for older sessions to end
 * @param blockedBytes bytes of packs not rewritten or deleted because the disk is full
 * @param condemnedPacks packs condemned by this run
 * @param rewrittenPacks condemned packs whose live chunks moved into new packs
 * @param liveChunks chunks and objects that versions need
 * @param deferredBytes garbage that was left because of the {@link RewriteLimit}
 */
public record StoreGcResult(
    long freedBytes,
    long waitingBytes,
    long blockedBytes,
    int condemnedPacks,
    int rewrittenPacks,
    long liveChunks,
    long deferredBytes) {}
