package io.intarsia.server.page;

import io.intarsia.bytes.text.SizeText;
import io.intarsia.library.maintenance.LibraryStats;
import io.intarsia.library.overview.DiskSpace;
import io.intarsia.library.overview.Forecast;
import io.intarsia.library.overview.StoreUse;
import io.intarsia.library.overview.UsageSample;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The view model of a store's size and growth.
 *
 * @param diskSpace null in a cluster
 * @param forecast null if there is too little history
 */
public record Usage(
    LibraryStats stats,
    @Nullable DiskSpace diskSpace,
    @Nullable Forecast forecast,
    UsageChart chart) {

  public static Usage of(LibraryStats stats, StoreUse use) {
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    Forecast forecast = Forecast.of(use.history(), today);
    UsageSample now = new UsageSample(today, stats.storedBytes(), 0);
    return new Usage(
        stats, DiskSpace.of(use, today), forecast, UsageChart.of(use.history(), now, forecast));
  }

  /** The data of all versions divided by the stored size. */
  public String ratio() {
    return String.format(Locale.ROOT, "%.1f", (double) stats.dataBytes() / stats.storedBytes());
  }

  /** Bars for the virtual size, the data, the deduplicated data and the stored size. */
  public List<Bar> saved() {
    long max = Math.max(stats.virtualBytes(), stats.storedBytes());
    return List.of(
        bar("Disks", stats.virtualBytes(), max),
        bar("Data on disks", stats.dataBytes(), max),
        bar("After deduplication", stats.chunkBytes(), max),
        bar("Stored", stats.storedBytes(), max));
  }

  private static Bar bar(String name, long bytes, long max) {
    return new Bar(name, null, bytes, max, SizeText.of(bytes));
  }
}
