package io.intarsia.library.maintenance;

/**
 * Statistics of a library.
 *
 * @param virtualBytes the total disk size of all versions, excluding removed ones, and of the files
 *     in the live directory
 * @param dataBytes the same total, excluding holes
 * @param chunks the number of distinct chunks
 * @param chunkBytes their uncompressed size
 * @param storedBytes the size of all files in the store, except for pending writes and the read
 *     cache
 * @param indexBytes the size of the index segments
 * @param readCacheBytes the size of the read cache on the host that has the store open
 * @param readCacheLimitBytes the size that it may reach at present
 * @param directoryFiles the number of regular files in that host's live directory
 * @param directoryBytes their data that has been deduplicated; part of {@code dataBytes}
 * @param directoryPendingBytes their other data, which is not part of {@code storedBytes}
 */
public record LibraryStats(
    long images,
    long versions,
    long virtualBytes,
    long dataBytes,
    long chunks,
    long chunkBytes,
    long storedBytes,
    long indexBytes,
    long readCacheBytes,
    long readCacheLimitBytes,
    long directoryFiles,
    long directoryBytes,
    long directoryPendingBytes) {
  /** The space saved compared with storing every version as a sparse file. */
  public long savedBytes() {
    return Math.max(0, dataBytes - storedBytes);
  }
}
