package io.intarsia.library.overview;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The sustained growth of the last four weeks.
 *
 * <p>Each day is compared with the same day a week earlier, which cancels weekly cycles such as gc.
 * The rate is the growth that two thirds of these comparisons reach. A single import or cleanup
 * affects only seven of them, and so does not change it.
 *
 * @param diskBytesPerDay the loss of free space, whichever program causes it; 0 for a cluster
 */
public record Forecast(LocalDate today, long storeBytesPerDay, long diskBytesPerDay) {
  private static final int WEEK = 7;
  private static final int WINDOW_DAYS = 4 * WEEK;
  private static final int MIN_DAYS = 3 * WEEK;
  private static final int MIN_SAMPLES = 4;

  /** A forecast beyond this many days is meaningless. */
  private static final long MAX_DAYS = 730;

  /** Returns null if there is too little history. */
  public static @Nullable Forecast of(List<UsageSample> history, LocalDate today) {
    TreeMap<LocalDate, UsageSample> byDay = new TreeMap<>();
    history.forEach(sample -> byDay.put(sample.day(), sample));
    LocalDate start = today.minusDays(WINDOW_DAYS);
    if (byDay.floorKey(today.minusDays(MIN_DAYS)) == null
        || byDay.subMap(start, today.plusDays(1)).size() < MIN_SAMPLES) {
      return null;
    }
    List<UsageSample> days =
        start
            .datesUntil(today.plusDays(1))
            .filter(day -> !day.isBefore(byDay.firstKey()))
            .map(day -> byDay.floorEntry(day).getValue()) // a gap repeats the last sample
            .toList();
    return new Forecast(
        today, rate(days, UsageSample::storedBytes), rate(days, sample -> -sample.freeBytes()));
  }

  private static long rate(List<UsageSample> days, ToLongFunction<UsageSample> bytes) {
    long[] weekly = new long[days.size() - WEEK];
    Arrays.setAll(
        weekly, i -> bytes.applyAsLong(days.get(i + WEEK)) - bytes.applyAsLong(days.get(i)));
    Arrays.sort(weekly);
    return Math.max(0, weekly[weekly.length / 3] / WEEK);
  }

  /** The day on which the free space runs out at this rate; null if that is too far away. */
  public @Nullable LocalDate full(long freeBytes) {
    long days = diskBytesPerDay == 0 ? MAX_DAYS : freeBytes / diskBytesPerDay;
    return days >= MAX_DAYS ? null : today.plusDays(days);
  }
}
