package io.intarsia.catalog;

/**
 * The sizes that a check-in measured, as non-negative byte counts.
 *
 * @param virtualBytes the size of the disks as the guest sees them
 * @param dataBytes bytes read, excluding holes
 * @param newFileBytes uncompressed bytes of new file chunks
 * @param newSkeletonBytes uncompressed bytes of new skeleton chunks
 * @param metadataBytes bytes of manifests, trees and maps written
 * @param storedBytes total bytes written to the store
 */
public record VersionSizes(
    long virtualBytes,
    long dataBytes,
    long newFileBytes,
    long newSkeletonBytes,
    long metadataBytes,
    long storedBytes) {
  public VersionSizes {
    if (virtualBytes < 0
        || dataBytes < 0
        || newFileBytes < 0
        || newSkeletonBytes < 0
        || metadataBytes < 0
        || storedBytes < 0) {
      throw new IllegalArgumentException("a size is negative");
    }
  }
}
