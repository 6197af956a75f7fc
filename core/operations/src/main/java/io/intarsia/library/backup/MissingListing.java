package io.intarsia.library.backup;

import io.intarsia.formats.filesystem.FileSystems;
import io.intarsia.library.checkin.plan.TooLargeException;

/// A partition or volume that a backup holds only as blocks, so that single files cannot be read.
///
/// @param partition the partition or volume, as named in paths
/// @param filesystem its type, such as `ext4` or `crypto_LUKS`
/// @param problem why its files were not listed
public record MissingListing(String partition, String filesystem, String problem) {
  /** The warning about a version such as {@code web@3}, with the remedy. */
  public String warning(String version) {
    return "%s can be restored, but has no file listing for %s (%s); %s"
        .formatted(version, partition, problem, remedy(version));
  }

  private String remedy(String version) {
    if (!FileSystems.hasReader(filesystem)) {
      return "to recover individual files, restore the VM or attach the disk with 'intarsia nbd'";
    }
    String reindex = "run 'intarsia reindex " + version + "'";
    return TooLargeException.isReasonIn(problem)
        ? "to add the listing, " + reindex + " with more memory"
        : reindex + " to try again, or repair the file system in the guest if it is damaged";
  }
}
