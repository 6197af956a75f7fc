package io.intarsia.command.report;

import io.intarsia.command.terminal.MessageLine;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.mirror.MirrorStatus;
import io.intarsia.library.mirror.MirrorStatus.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The state of a mirror in the backup list. */
public final class MirrorsReport {
  private MirrorsReport() {}

  /**
   * In whole hours, or in days from the third day on.
   *
   * @param suffix follows a known age, such as {@code " ago"}
   */
  public static String age(Instant time, Instant now, String suffix) {
    long hours = Duration.between(time, now).toHours();
    if (hours < 0) {
      return "(dated in the future)";
    }
    return (hours < 48 ? hours + "h" : hours / 24 + "d") + suffix;
  }

  static String line(MirrorStatus mirror, Instant now) {
    Instant updated = mirror.updated();
    Run check = mirror.lastCheck();
    return MessageLine.of(
        "mirror %s: %s; last update %s; %s"
            .formatted(
                mirror.destination(),
                updated == null ? "never completed" : age(updated, now, " old"),
                text(mirror.lastUpdate(), now),
                check == null ? "never verified" : "last verification " + text(check, now)));
  }

  private static String text(Run run, Instant now) {
    String why = run.message().isEmpty() ? "" : " (" + run.message() + ")";
    return BackupCheck.text(run.result()) + " " + age(run.time(), now, " ago") + why;
  }

  /// @param destination without credentials
  /// @param updated when the mirror was last up to date
  /// @param lastUpdate the latest attempt to update it
  /// @param lastVerification the latest `mirror --verify`
  record MirrorStateJson(
      String destination,
      @Nullable Instant updated,
      Run lastUpdate,
      Optional<Run> lastVerification) {
    static MirrorStateJson of(MirrorStatus mirror) {
      return new MirrorStateJson(
          mirror.destination(),
          mirror.updated(),
          mirror.lastUpdate(),
          Optional.ofNullable(mirror.lastCheck()));
    }
  }
}
