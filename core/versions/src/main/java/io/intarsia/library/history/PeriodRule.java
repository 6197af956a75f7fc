package io.intarsia.library.history;

import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.stream.Stream;

/**
 * An hourly, daily, weekly, monthly or yearly rule of a retention policy.
 *
 * @param count the number of periods to keep a version of, at least 1
 */
record PeriodRule(int count, ZoneId zone, ChronoUnit unit) {
  static List<PeriodRule> of(Retention policy) {
    return policy.ruleSets().stream()
        .flatMap(set ->
            Stream.of(
                new PeriodRule(set.hourly(), set.zoneOfDays(), ChronoUnit.HOURS),
                new PeriodRule(set.daily(), set.zoneOfDays(), ChronoUnit.DAYS),
                new PeriodRule(set.weekly(), set.zoneOfDays(), ChronoUnit.WEEKS),
                new PeriodRule(set.monthly(), set.zoneOfDays(), ChronoUnit.MONTHS),
                new PeriodRule(set.yearly(), set.zoneOfDays(), ChronoUnit.YEARS)))
        .filter(rule -> rule.count() > 0)
        .toList();
  }

  /**
   * The longest jump of the clock that cannot make this rule remove anything early, or that is more
   * likely a pause. A nightly backup takes the place of one hour or day, whatever its date.
   */
  Duration harmlessJump() {
    return unit == ChronoUnit.HOURS || unit == ChronoUnit.DAYS ? Timeline.MONTH : Duration.ZERO;
  }

  /**
   * The start of the period that contains a time. The hour that repeats when daylight saving time
   * ends is two periods.
   */
  Instant period(Instant time) {
    ZonedDateTime local = time.atZone(zone);
    if (unit == ChronoUnit.HOURS) {
      return local.truncatedTo(unit).toInstant();
    }
    LocalDate day = local.toLocalDate();
    LocalDate first =
        switch (unit) {
          case WEEKS -> day.with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY));
          case MONTHS -> day.withDayOfMonth(1);
          case YEARS -> day.withDayOfYear(1);
          default -> day;
        };
    return first.atStartOfDay(zone).toInstant();
  }
}
