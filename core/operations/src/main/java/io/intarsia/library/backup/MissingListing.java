package io.intarsia.library.backup;

import io.intarsia.formats.filesystem.FileSystems;

/**
 * A partition or volume that a backup holds only as blocks, so that single files cannot be read.
 *
 * @param partition its name in paths, such as {@code d1/p2}
 * @param filesystem its type, as {@code blkid} names it
 */
public record MissingListing(String partition, String filesystem, String problem) {
  /** The warning about a version such as {@code web@3}, with the remedy. */
  public String warning(String version) {
    String remedy =
        FileSystems.hasReader(filesystem)
            ? "to add it, run 'intarsia reindex %s' with enough memory, or repair the file system in the guest if it is damaged"
                .formatted(version)
            : "to get single files, restore the VM or attach the disk with 'intarsia nbd'";
    return "%s can be restored, but has no file listing for %s (%s); %s"
        .formatted(version, partition, problem, remedy);
  }
}
