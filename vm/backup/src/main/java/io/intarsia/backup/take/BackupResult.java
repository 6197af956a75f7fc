package io.intarsia.backup.take;

import io.intarsia.library.backup.BackupDescription.Consistency;
import io.intarsia.library.checkin.CheckInResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stored backup.
 *
 * @param disks in the order of the version
 * @param listingWarnings about missing file listings. They are not recorded with the attempt,
 *     because reindexing may add the listings
 * @param error why cleaning up failed afterwards; normally null
 */
public record BackupResult(
    CheckInResult version,
    Consistency consistency,
    List<Disk> disks,
    List<String> listingWarnings,
    @Nullable String error) {

  /**
   * One disk.
   *
   * @param target its name in the VM: {@code vda}
   * @param whyInFull null if only changes were read
   * @param droppedBytes the size of the swap space that is stored as zeros
   */
  public record Disk(
      String target,
      long sizeBytes,
      long readBytes,
      @Nullable String whyInFull,
      long droppedBytes) {}

  BackupResult withDamageFound() {
    return new BackupResult(version.withDamageFound(), consistency, disks, listingWarnings, error);
  }

  BackupResult withError(@Nullable String text) {
    return new BackupResult(version, consistency, disks, listingWarnings, text);
  }
}
