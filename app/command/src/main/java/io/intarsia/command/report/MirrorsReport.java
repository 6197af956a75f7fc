package io.intarsia.command.report;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.library.backup.BackupCheck;
import io.intarsia.library.mirror.MirrorStatus;
import io.intarsia.library.mirror.MirrorStatus.Run;
import java.time.Duration;
import java.time.Instant;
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

  static void json(JsonOutput json, MirrorStatus mirror) {
    Instant updated = mirror.updated();
    json.object()
        .put("destination", mirror.destination())
        .put("updated", updated == null ? null : updated.toString());
    json(json, "lastUpdate", mirror.lastUpdate());
    json(json, "lastVerification", mirror.lastCheck());
    json.endObject();
  }

  private static void json(JsonOutput json, String key, @Nullable Run run) {
    if (run != null) {
      json.object(key)
          .put("time", run.time().toString())
          .put("result", BackupCheck.text(run.result()))
          .put("message", run.message())
          .endObject();
    }
  }
}
