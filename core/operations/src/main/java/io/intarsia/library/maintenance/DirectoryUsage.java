package io.intarsia.library.maintenance;

/**
 * The regular files of a live directory.
 *
 * @param sizeBytes their total size, including holes
 * @param deduplicatedBytes their data that is in the store, before deduplication
 * @param pendingBytes their data that is not in the store, which includes all small files
 */
public record DirectoryUsage(
    long files, long sizeBytes, long deduplicatedBytes, long pendingBytes) {
  public static final DirectoryUsage NONE = new DirectoryUsage(0, 0, 0, 0);
}
