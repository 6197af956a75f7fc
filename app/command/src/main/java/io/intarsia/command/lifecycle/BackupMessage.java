package io.intarsia.command.lifecycle;

import io.intarsia.library.backup.BackupRun;
import io.intarsia.library.history.VersionSummary;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a backup's message. Unlike the backup list, they stay with the version.
 *
 * @param vm the VM's name at the time; null if the message is not that of a backup
 * @param consistency {@code off}, {@code frozen} or {@code crash}; null if unknown
 * @param comment what the user added; may be empty
 */
public record BackupMessage(@Nullable String vm, @Nullable String consistency, String comment) {
  private static final Pattern FORM =
      Pattern.compile(
          BackupRun.MESSAGE
              + "(.{1,255}?), (?:while it was |with )?(off|frozen|crash)\\b[^:]*(?:: ?(.*))?",
          Pattern.DOTALL);

  public static BackupMessage of(VersionSummary version) {
    String message = Objects.requireNonNullElse(version.message(), "");
    Matcher parts = FORM.matcher(message);
    return parts.matches()
        ? new BackupMessage(
            parts.group(1), parts.group(2), Objects.requireNonNullElse(parts.group(3), ""))
        : new BackupMessage(null, null, message);
  }
}
