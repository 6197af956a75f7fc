package io.intarsia.library.maintenance;

/// Statistics of a library.
///
/// @param virtualBytes of all versions, and of the files in the live directory
/// @param dataBytes the same, excluding holes
/// @param chunks number of distinct chunks
/// @param chunkBytes their uncompressed size
/// @param storedBytes total size of the store's files
/// @param indexBytes the index's share of that
/// @param readCacheBytes the size of the [read cache](../guides/read-cache.md), which is not part
///   of `storedBytes`
/// @param readCacheLimitBytes its present limit
/// @param directoryFiles number of regular files in the [live directory](live-directory.md)
/// @param directoryBytes their deduplicated data, which is part of `dataBytes`
/// @param directoryPendingBytes their other data, which is not part of `storedBytes`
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
