package io.intarsia.server.job;

import io.intarsia.command.table.CommandType;
import io.intarsia.command.terminal.Durations;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A maintenance schedule: {@code gc daily 03:00}, {@code verify weekly sunday 04:00} or {@code gc
 * every 6h}.
 *
 * @param text as the user wrote it
 * @param kind the command
 * @param sample the share of the data that {@code verify 5% daily 05:00} reads; null for all
 * @param time the time of day; null for an interval
 * @param day the day of the week; null for every day
 * @param interval zero if there is a time of day
 */
public record Schedule(
    String text,
    String kind,
    @Nullable String sample,
    @Nullable LocalTime time,
    @Nullable DayOfWeek day,
    Duration interval) {
  private static final Pattern FORM =
      Pattern.compile(
          "(?<kind>\\w+)(?:(?<=^verify) (?<sample>[1-9][0-9]?%))? (?:daily (?<daily>\\S+)|weekly"
              + " (?<day>\\w+) (?<weekly>\\S+)|every (?<interval>.+))");

  /**
   * Parses a schedule.
   *
   * @throws IllegalArgumentException if it is invalid; the message lists the valid forms
   */
  public static Schedule parse(String text) {
    Matcher form = FORM.matcher(text.strip().toLowerCase(Locale.ROOT));
    if (form.matches() && CommandType.isMaintenance(form.group("kind"))) {
      try {
        String time = form.group("daily") == null ? form.group("weekly") : form.group("daily");
        return new Schedule(
            text,
            form.group("kind"),
            form.group("sample"),
            time == null ? null : LocalTime.parse(time),
            form.group("day") == null ? null : day(form.group("day")),
            form.group("interval") == null ? Duration.ZERO : interval(form.group("interval")));
      } catch (DateTimeException e) {
        // reported below
      }
    }
    throw new IllegalArgumentException(
        "invalid schedule '"
            + text
            + "': expected gc, verify or optimize, followed by 'daily 03:00', 'weekly sunday"
            + " 03:00' or 'every 6h'");
  }

  private static Duration interval(String text) {
    Duration interval = Durations.parseOrNull(text);
    if (interval == null || interval.toMinutes() == 0) {
      throw new DateTimeException(text);
    }
    return interval;
  }

  private static DayOfWeek day(String name) {
    for (DayOfWeek day : DayOfWeek.values()) {
      String full = day.name().toLowerCase(Locale.ROOT);
      if (name.length() >= 3 && full.startsWith(name)) {
        return day;
      }
    }
    throw new DateTimeException(name);
  }

  /**
   * The same for all spellings of a schedule, such as {@code verify-sunday-0400} or {@code
   * gc-21600s}.
   */
  String id() {
    String work = sample == null ? kind : kind + "-" + sample.replace("%", "");
    if (time == null) {
      return work + "-" + interval.toSeconds() + "s";
    }
    String days = day == null ? "daily" : day.name().toLowerCase(Locale.ROOT);
    return work + "-" + days + "-" + time.toString().replaceAll("\\D", "");
  }

  /** The command line of a run. */
  List<String> command() {
    return sample == null ? List.of(kind, "--") : List.of(kind, "--sample=" + sample, "--");
  }

  ZonedDateTime next(ZonedDateTime last) {
    if (time == null) {
      return last.plus(interval);
    }
    ZonedDateTime next = last.truncatedTo(ChronoUnit.DAYS).with(time);
    if (day != null) {
      next = next.with(TemporalAdjusters.nextOrSame(day));
    }
    return next.isAfter(last) ? next : next.plusDays(day == null ? 1 : 7);
  }
}
