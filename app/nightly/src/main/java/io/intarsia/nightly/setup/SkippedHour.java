package io.intarsia.nightly.setup;

import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** systemd leaves out a run whose time does not exist because daylight saving time begins. */
final class SkippedHour {
  private static final Pattern ONE_TIME =
      Pattern.compile("(.* (\\d\\d:\\d\\d:\\d\\d))(?: (\\S+))?");

  private SkippedHour() {}

  /**
   * @param calendar in systemd's normalized form
   * @return null unless the next change to daylight saving time costs a run
   */
  static @Nullable String warning(String calendar, ZoneId local) throws IOException {
    Matcher parts = ONE_TIME.matcher(calendar);
    if (!parts.matches()) {
      return null;
    }
    ZoneId zone =
        ZoneId.getAvailableZoneIds().contains(parts.group(3)) ? ZoneId.of(parts.group(3)) : local;
    LocalTime time = LocalTime.parse(parts.group(2));
    LocalDate day = dayWithout(time, zone, Instant.now());
    return day == null || !includes(parts.group(1), day)
        ? null
        : "the job will not run on %s, when daylight saving time skips %s in %s; choose another hour"
            .formatted(day, time, zone);
  }

  static @Nullable LocalDate dayWithout(LocalTime time, ZoneId zone, Instant now) {
    ZoneOffsetTransition change = zone.getRules().nextTransition(now);
    while (change != null && !change.isGap()) {
      change = zone.getRules().nextTransition(change.getInstant());
    }
    if (change == null) {
      return null;
    }
    LocalDateTime run = change.getDateTimeBefore().with(time);
    return zone.getRules().getValidOffsets(run).isEmpty() ? run.toLocalDate() : null;
  }

  /** In UTC, every time exists. */
  private static boolean includes(String calendar, LocalDate day) throws IOException {
    String base = "--base-time=@" + (day.toEpochSecond(LocalTime.MIN, ZoneOffset.UTC) - 1);
    return HostProgram.attempt(
            List.of("systemd-analyze", "calendar", base, "--", calendar + " UTC"))
        .output()
        .lines()
        .anyMatch(line -> line.matches(".* " + day + " \\S+ UTC\\s*"));
  }
}
