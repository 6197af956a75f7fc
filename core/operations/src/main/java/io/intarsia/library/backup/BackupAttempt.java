package io.intarsia.library.backup;

import io.intarsia.bytes.security.Passwords;
import io.intarsia.catalog.Gap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to back up a VM. It has a version, an error, or both if a later step failed. With
 * only warnings or gaps, the VM was skipped.
 *
 * @param vm the VM's name in libvirt
 * @param host the host that made the attempt
 * @param image the image that holds the VM's backups
 * @param version the version that was created, or null
 * @param consistency the state of the guest's file systems in that version, such as {@code frozen};
 *     null if unknown
 * @param millis how long it took; 0 if neither that nor {@code readBytes} is known
 * @param gaps those that the user has not accepted
 */
public record BackupAttempt(
    String vm,
    String uuid,
    String host,
    String image,
    @Nullable Integer version,
    @Nullable String error,
    List<String> warnings,
    @Nullable String consistency,
    long millis,
    long readBytes,
    List<Gap> gaps) {

  private static final int MAX_NAME_LENGTH = 255;
  private static final int MAX_ERROR_LENGTH = 1000;
  private static final int MAX_WARNING_LENGTH = 500;
  private static final int MAX_WARNINGS = 10;
  private static final int MAX_CONSISTENCY_LENGTH = 32;

  /**
   * Reduces each text to one line and hides passwords in URLs. Names are truncated to 255
   * characters, the error to 1,000, and the warnings to ten of 500 characters each.
   */
  public BackupAttempt {
    vm = line(vm, MAX_NAME_LENGTH);
    uuid = line(uuid, MAX_NAME_LENGTH);
    host = line(host, MAX_NAME_LENGTH);
    image = line(image, MAX_NAME_LENGTH);
    error = error == null ? null : line(Passwords.hidden(error), MAX_ERROR_LENGTH);
    warnings =
        warnings.stream()
            .limit(MAX_WARNINGS)
            .map(warning -> line(Passwords.hidden(warning), MAX_WARNING_LENGTH))
            .toList();
    consistency = consistency == null ? null : line(consistency, MAX_CONSISTENCY_LENGTH);
    millis = Math.max(0, millis);
    readBytes = Math.max(0, readBytes);
    gaps = gaps.stream().limit(BackupGaps.MAX_GAPS).map(BackupAttempt::shortened).toList();
  }

  /** An attempt without gaps. */
  public BackupAttempt(
      String vm,
      String uuid,
      String host,
      String image,
      @Nullable Integer version,
      @Nullable String error,
      List<String> warnings,
      @Nullable String consistency,
      long millis,
      long readBytes) {
    this(
        vm, uuid, host, image, version, error, warnings, consistency, millis, readBytes, List.of());
  }

  private static Gap shortened(Gap gap) {
    String reason = line(Passwords.hidden(gap.reason()), MAX_WARNING_LENGTH);
    return Gap.of(
            gap.kind(),
            line(gap.image(), MAX_NAME_LENGTH),
            null,
            line(gap.name(), MAX_NAME_LENGTH),
            reason)
        .acceptedBy(line(gap.acceptance(), MAX_WARNING_LENGTH));
  }

  static String line(String text, int maxLength) {
    var line = text.codePoints().limit(maxLength).map(c -> Character.isISOControl(c) ? ' ' : c);
    int[] codePoints = line.toArray();
    return new String(codePoints, 0, codePoints.length);
  }
}
