package io.intarsia.server.page;

import io.intarsia.library.overview.Forecast;
import io.intarsia.library.overview.UsageSample;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A line chart of the stored size, in SVG coordinates from 0 to 1000.
 *
 * @param samples oldest first, ending today
 * @param end where the forecast ends; today's sample if there is none
 * @param topBytes the upper end of the vertical axis
 */
public record UsageChart(List<UsageSample> samples, UsageSample end, long topBytes) {
  private static final int PAST_DAYS = 90;
  private static final int FUTURE_DAYS = 30;
  private static final int SIZE = 1000;

  static UsageChart of(List<UsageSample> history, UsageSample now, @Nullable Forecast forecast) {
    LocalDate start = now.day().minusDays(PAST_DAYS);
    Stream<UsageSample> past =
        history.stream()
            .filter(each -> each.day().isAfter(start) && each.day().isBefore(now.day()));
    List<UsageSample> samples = Stream.concat(past, Stream.of(now)).toList();
    int days = forecast == null ? 0 : FUTURE_DAYS;
    long endBytes = now.storedBytes() + (forecast == null ? 0 : days * forecast.storeBytesPerDay());
    long max = samples.stream().mapToLong(UsageSample::storedBytes).reduce(endBytes, Math::max);
    long step = Math.max(1, Long.highestOneBit(max) / 4);
    UsageSample end = new UsageSample(now.day().plusDays(days), endBytes, 0);
    return new UsageChart(samples, end, (max / step + 1) * step);
  }

  public String line() {
    return samples.stream().map(this::point).collect(Collectors.joining(" "));
  }

  public String area() {
    return "0," + SIZE + " " + line() + " " + x(samples.getLast()) + "," + SIZE;
  }

  public String forecastLine() {
    return point(samples.getLast()) + " " + point(end);
  }

  private String point(UsageSample sample) {
    return x(sample) + "," + (SIZE - Math.round((double) SIZE * sample.storedBytes() / topBytes));
  }

  private long x(UsageSample sample) {
    LocalDate first = samples.getFirst().day();
    return SIZE
        * ChronoUnit.DAYS.between(first, sample.day())
        / ChronoUnit.DAYS.between(first, end.day());
  }
}
