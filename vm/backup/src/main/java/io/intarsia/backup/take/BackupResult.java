package io.intarsia.backup.take;

import io.intarsia.library.checkin.CheckInResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A backup that is stored.
 *
 * @param disks in the order of the version
 * @param error why libvirt could not be tidied up afterwards; null as a rule
 */
public record BackupResult(
    CheckInResult version, Consistency consistency, List<Disk> disks, @Nullable String error) {

  /** In which state the file systems are. */
  public enum Consistency {
    /** The VM was off. */
    OFF,
    /** The guest's agent had frozen them. */
    FROZEN,
    /** As after a power failure: the guest replays their journals. */
    CRASH
  }

  /**
   * One disk.
   *
   * @param target its name in the VM: {@code vda}
   * @param whyInFull null where only what had changed was read
   */
  public record Disk(String target, long sizeBytes, long readBytes, @Nullable String whyInFull) {}

  BackupResult withError(@Nullable String text) {
    return new BackupResult(version, consistency, disks, text);
  }
}
