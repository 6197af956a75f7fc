package io.intarsia.server.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.command.notify.Alert;
import io.intarsia.library.overview.DiskSpace;
import io.intarsia.library.overview.Forecast;
import io.intarsia.library.overview.StoreUse;
import io.intarsia.library.overview.UsageSample;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Sizes are in GiB by day, on a disk of 5,000 GiB. */
class ForecastTest {
  private static final LocalDate START = LocalDate.parse("2026-01-01");
  private static final long GIB = 1L << 30;
  private static final long TOTAL = 5000 * GIB;

  private static List<UsageSample> history(
      IntStream days, IntToLongFunction store, IntToLongFunction others) {
    return days.mapToObj(day ->
            new UsageSample(
                START.plusDays(day),
                store.applyAsLong(day) * GIB,
                TOTAL - (store.applyAsLong(day) + others.applyAsLong(day)) * GIB))
        .toList();
  }

  private static List<UsageSample> daily(int today, IntToLongFunction store) {
    return history(IntStream.rangeClosed(0, today), store, _ -> 0);
  }

  private static DiskSpace diskSpace(List<UsageSample> history) {
    UsageSample last = history.getLast();
    StoreUse use = new StoreUse(List.of(), new StoreUse.Disk(last.freeBytes(), TOTAL), 0, history);
    return Objects.requireNonNull(DiskSpace.of(use, last.day()));
  }

  @Test
  void ignoresASingleLargeImportOnAnyDay() {
    for (int first = 1; first < 40; first++) {
      int imported = first;
      for (int today = 0; today < 70; today++) {
        DiskSpace diskSpace =
            diskSpace(daily(today, day -> 10 + 1300L * Math.clamp(day - imported + 1, 0, 3)));
        assertThat(diskSpace.full())
            .as("imported on day %d, seen on day %d", first, today)
            .isNull();
      }
    }
  }

  @Test
  void ignoresWeeklyGcCyclesEvenAfterAnImport() {
    for (int today = 0; today < 70; today++) {
      DiskSpace diskSpace =
          diskSpace(daily(today, day -> 2000 + day % 7 * 200L + (day >= 30 ? 1000 : 0)));
      assertThat(diskSpace.full()).as("day %d", today).isNull();
    }
  }

  @Test
  void steadyGrowthRaisesAnAlertDespiteGcAndOneCleanup() {
    for (int today = 35; today < 45; today++) {
      DiskSpace diskSpace =
          diskSpace(daily(today, day -> 2000 + day * 60L + day % 7 * 30L - (day > 25 ? 500 : 0)));
      assertThat(diskSpace.bytesPerDay()).isEqualTo(60 * GIB);
      assertThat(AlertRules.disk(diskSpace)).map(Alert::cause).containsExactly("soon");
    }
  }

  @Test
  void otherProgramsThatFillTheDiskRaiseAnAlert() {
    List<UsageSample> history = history(IntStream.rangeClosed(0, 30), _ -> 1000, day -> day * 100L);
    assertThat(Forecast.of(history, START.plusDays(30)))
        .isEqualTo(new Forecast(START.plusDays(30), 0, 100 * GIB));
    assertThat(AlertRules.disk(diskSpace(history)))
        .singleElement()
        .matches(alert -> alert.text().endsWith("it will be full on 2026-02-10."));
  }

  @Test
  void weeklySamplesSuffice() {
    List<UsageSample> history = history(IntStream.of(0, 7, 14, 21), day -> day * 10L, _ -> 0);
    assertThat(diskSpace(history).bytesPerDay()).isEqualTo(10 * GIB);
  }

  @Test
  void ignoresAnImportDuringAGapInTheSamples() {
    IntStream days = IntStream.of(0, 1, 2, 24, 25, 26, 27, 28);
    assertThat(diskSpace(history(days, day -> day > 2 ? 4000 : 10, _ -> 0)).full()).isNull();
  }

  @Test
  void tooLittleHistoryGivesNoForecast() {
    assertThat(Forecast.of(List.of(), START)).isNull();
    assertThat(Forecast.of(daily(20, day -> day * 200L), START.plusDays(20))).isNull();
    assertThat(Forecast.of(daily(21, day -> day * 200L), START.plusDays(21))).isNotNull();
    assertThat(Forecast.of(daily(21, day -> day * 200L), START.plusDays(60))).isNull();
  }
}
