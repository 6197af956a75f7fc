package io.intarsia.command.servers;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.command.terminal.Durations;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupStatus;
import io.intarsia.library.backup.StoredBackups;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.view.DiskNames;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A backup of a VM that had a live image as a disk.
 *
 * @param version {@code NAME@V}
 * @param disk the live image's target in that VM
 * @param time the backup's point in time if that is recorded, or else its version's creation time
 */
record NewerBackup(String vm, String version, String disk, Instant time) {
  private static final Pattern TIME = Pattern.compile("<backup [^>]*\\btime=\"([^\"]+)\"");

  /**
   * Looks at the last good backup of each VM that the user may read.
   *
   * @param base the live image's backing version, which does not count
   * @return the newest one after {@code since}; null if there is none
   */
  static @Nullable NewerBackup find(
      LibraryServices library, String live, @Nullable String base, Instant since)
      throws IOException {
    NewerBackup newest = null;
    for (BackupStatus status : StoredBackups.listBriefly(library.backups())) {
      BackupStatus.GoodBackup good = status.lastGood();
      Instant toBeat = newest == null ? since : newest.time;
      // The recorded end of a backup is rounded down to a second.
      if (good != null && good.time().plusSeconds(1).isAfter(toBeat)) {
        NewerBackup found = read(library, status.vm(), good, live);
        if (found != null && found.time.isAfter(toBeat) && !found.version.equals(base)) {
          newest = found;
        }
      }
    }
    return newest;
  }

  private static @Nullable NewerBackup read(
      LibraryServices library, String vm, BackupStatus.GoodBackup good, String live) {
    String version = good.image() + "@" + good.version();
    try {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      library.cat(PathReference.parse(version + ":attachments:/backup.xml"), bytes);
      String metadata = bytes.toString(StandardCharsets.UTF_8);
      String disk = DiskNames.ofLiveImage(metadata, live);
      if (disk == null) {
        return null;
      }
      Matcher recorded = TIME.matcher(metadata);
      String time =
          recorded.find()
              ? recorded.group(1)
              : library.show(ImageReference.parse(version)).summary().created();
      return new NewerBackup(vm, version, disk, Instant.parse(time));
    } catch (IOException | DateTimeParseException e) {
      DebugLog.ignored("cannot read a backup", e);
      return null;
    }
  }

  private String restoreCommand() {
    return "intarsia restore " + version;
  }

  String advice(String live) {
    return """
    the backup %1$s of the VM '%2$s' is newer (%3$s old). To restore that VM, run '%4$s'. To replace only this disk, run \
    'intarsia discard %5$s' and 'intarsia clone %1$s %5$s --disk %6$s'\
    """
        .formatted(version, vm, Durations.age(age(time)), restoreCommand(), live, disk);
  }

  /** The clocks of hosts may differ. */
  static Duration age(Instant time) {
    return Duration.ofSeconds(Math.max(0, Duration.between(time, Instant.now()).toSeconds()));
  }

  /// @param target the disk that was read from the live image
  /// @param command the command that restores the VM
  record NewerBackupJson(
      String vm, String version, String target, Duration ageSeconds, String command) {}

  NewerBackupJson json() {
    return new NewerBackupJson(vm, version, disk, age(time), restoreCommand());
  }
}
