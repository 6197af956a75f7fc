package io.intarsia.server.attention;

import io.intarsia.library.overview.StoreUse;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How fast a store grows, by the versions of the last weeks that were kept.
 *
 * @param weeks what was added in each week, the last one at the end
 * @param today in UTC
 * @param bytesPerDay on average
 */
public record Growth(List<Long> weeks, LocalDate today, long bytesPerDay) {
  private static final int WEEKS = 8;

  /** How many of the weeks say what comes next. */
  private static final int LAST = 4;

  /** A day that is further away says nothing. */
  private static final long MOST_DAYS = 730;

  /** That of a store with these versions. */
  public static Growth of(List<StoreUse.Added> versions, Instant now) {
    Long[] weeks = new Long[WEEKS];
    Arrays.fill(weeks, 0L);
    Instant first = now;
    for (StoreUse.Added version : versions) {
      Instant created = version.time();
      first = created.isBefore(first) ? created : first;
      long ago = Math.max(0, Duration.between(created, now).toDays() / 7);
      if (ago < WEEKS) {
        weeks[(int) (WEEKS - 1 - ago)] += version.storedBytes();
      }
    }
    long recent = 0;
    for (int i = WEEKS - LAST; i < WEEKS; i++) {
      recent += weeks[i];
    }
    long days = Math.clamp(Duration.between(first, now).toDays(), 7, LAST * 7);
    return new Growth(List.of(weeks), LocalDate.ofInstant(now, ZoneOffset.UTC), recent / days);
  }

  /** The day on which so much more is stored if it goes on like this; null if that is far away. */
  public @Nullable LocalDate full(long freeBytes) {
    long days = bytesPerDay == 0 ? MOST_DAYS : freeBytes / bytesPerDay;
    return days >= MOST_DAYS ? null : today.plusDays(days);
  }

  /** The day on which a week began, such as {@code 12-14}. */
  public String week(int index) {
    return today.minusDays(7L * (weeks.size() - index) - 1).toString().substring(5);
  }

  /** Of a week's bar, where the fullest week has the highest. */
  public int height(int index, int highest) {
    long most = weeks.stream().mapToLong(Long::longValue).max().orElse(0);
    return most == 0 ? 0 : (int) Math.ceilDiv(weeks.get(index) * highest, most);
  }
}
