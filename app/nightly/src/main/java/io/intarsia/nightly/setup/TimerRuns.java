package io.intarsia.nightly.setup;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** When a timer's current schedule has its runs. systemd is asked once, and only if needed. */
final class TimerRuns {
  private static final Pattern TIME = Pattern.compile("([\\d-]{10}) ([\\d:]{8}) UTC");

  /** Enough for a monthly schedule. */
  private final Instant start = Instant.now().minus(Duration.ofDays(35));

  private final List<String> calendars;
  private @Nullable List<TreeSet<Instant>> times;

  /**
   * @param calendars the values of {@code OnCalendar}
   */
  TimerRuns(List<String> calendars) {
    this.calendars = calendars;
  }

  /** The first run after a time; null if that is unknown. */
  @Nullable Instant after(Instant time) {
    if (time.isBefore(start)) {
      return null;
    }
    if (times == null) {
      times = calendars.stream().map(this::read).toList();
    }
    List<Instant> next =
        times.stream().flatMap(each -> Stream.ofNullable(each.higher(time))).toList();
    return next.isEmpty() || next.size() < calendars.size() ? null : Collections.min(next);
  }

  private TreeSet<Instant> read(String calendar) {
    TreeSet<Instant> found = new TreeSet<>();
    try {
      String base = "--base-time=@" + start.getEpochSecond();
      TIME.matcher(
              HostProgram.run(
                  List.of("systemd-analyze", "calendar", "--iterations=900", base, "--", calendar)))
          .results()
          .forEach(time -> found.add(Instant.parse(time.group(1) + "T" + time.group(2) + "Z")));
    } catch (IOException | DateTimeParseException e) {
      DebugLog.ignored("cannot compute the timer's runs", e);
    }
    return found;
  }
}
