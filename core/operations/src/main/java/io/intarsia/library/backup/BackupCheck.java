package io.intarsia.library.backup;

import io.intarsia.bytes.security.Passwords;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The result of verifying, booting or copying a version.
 *
 * @param time when the check ran; for an off-site copy, when the backup was taken
 * @param detail the reason for the outcome, or the destination of a copy; may be empty
 * @param output that of a boot test; null in lists
 */
public record BackupCheck(
    Kind kind,
    int version,
    Instant time,
    Outcome outcome,
    String detail,
    @Nullable BootOutput output) {
  static final String NOT_RECORDED =
      "cannot record this result, so 'intarsia backups' will not show it: ";

  /** Begins the detail of a boot test that has not passed, although the VM's earlier ones had. */
  public static final String PASSED_BEFORE = "an earlier backup has passed, but now: ";

  public enum Kind {
    VERIFIED(0),
    BOOTED(1),
    OFFSITE(2),
    /**
     * A verification of a VM's off-site copies. Its version is the oldest that was read, by its
     * number in the off-site store.
     */
    OFFSITE_VERIFIED(3);

    private final int code;

    Kind(int code) {
      this.code = code;
    }

    /** The number that represents this value in stored formats. */
    int code() {
      return code;
    }
  }

  public enum Outcome {
    PASSED(0),
    UNKNOWN(1),
    FAILED(2);

    private final int code;

    Outcome(int code) {
      this.code = code;
    }

    /** The number that represents this value in stored formats. */
    int code() {
      return code;
    }
  }

  public BackupCheck {
    time = Instant.ofEpochSecond(Math.max(0, time.getEpochSecond()));
    detail = detailOf(detail);
  }

  static String detailOf(String text) {
    return BackupAttempt.line(Passwords.hidden(text), 500);
  }

  /** The name of a kind, an outcome or a state in output. */
  public static String text(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  /** Whether this boot test or an earlier one has passed. */
  public boolean hasEverPassed() {
    return outcome == Outcome.PASSED || detail.startsWith(PASSED_BEFORE);
  }

  boolean isFailureSince(int oldestVersion) {
    return outcome == Outcome.FAILED && version >= oldestVersion;
  }

  /** A failure to record is only a warning, because the result stands. */
  public void recordIn(BackupRecords backups, String image, Progress progress) {
    try {
      backups.record(image, this);
    } catch (IOException e) {
      progress.note(NOT_RECORDED + e.getMessage());
    }
  }
}
