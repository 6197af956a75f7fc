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
 * A store's growth rate, estimated from the remaining versions of recent weeks.
 *
 * @param weeks the bytes added in each week, oldest first
 * @param today in UTC
 * @param bytesPerDay the average
 */
public record Growth(List<Long> weeks, LocalDate today, long bytesPerDay) {
  private static final int WEEKS = 8;

  /** The number of recent weeks used for the forecast. */
  private static final int LAST = 4;

  /** A forecast beyond this many days is meaningless. */
  private static final long MAX_DAYS = 730;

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

  /** The day on which the free space runs out at this rate; null if that is too far away. */
  public @Nullable LocalDate full(long freeBytes) {
    long days = bytesPerDay == 0 ? MAX_DAYS : freeBytes / bytesPerDay;
    return days >= MAX_DAYS ? null : today.plusDays(days);
  }

  /** The first day of a week, such as {@code 12-14}. */
  public String week(int index) {
    return today.minusDays(7L * (weeks.size() - index) - 1).toString().substring(5);
  }

  /** The height of a week's bar, scaled to the largest week. */
  public int height(int index, int highest) {
    long most = weeks.stream().mapToLong(Long::longValue).max().orElse(0);
    return most == 0 ? 0 : (int) Math.ceilDiv(weeks.get(index) * highest, most);
  }
}
