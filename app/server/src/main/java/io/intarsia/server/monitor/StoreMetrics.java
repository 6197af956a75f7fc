package io.intarsia.server.monitor;

import io.intarsia.library.Library;
import io.intarsia.library.maintenance.LibraryStats;
import io.intarsia.store.cache.CacheCounter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Store statistics, refreshed at most every five minutes because that reads the whole index. */
final class StoreMetrics {
  private static final long CACHE_TTL_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final Library library;
  private @Nullable LibraryStats stats;
  private long loadedNanos;

  private StoreMetrics(Library library) {
    this.library = library;
  }

  /**
   * @param library with administrator permissions
   */
  static void register(PrometheusRegistry registry, Library library) {
    StoreMetrics store = new StoreMetrics(library);
    store.gauge(registry, "intarsia_images", "Images", LibraryStats::images);
    store.gauge(
        registry, "intarsia_versions", "Number of versions in all images", LibraryStats::versions);
    store.gauge(
        registry,
        "intarsia_data_bytes",
        "Bytes of data on the disks of all versions",
        LibraryStats::dataBytes);
    store.gauge(
        registry,
        "intarsia_stored_bytes",
        "Size of the store's files in bytes",
        LibraryStats::storedBytes);
    GaugeWithCallback.builder()
        .name("intarsia_free_bytes")
        .help("Free space on the store's file system")
        .callback(gauge -> gauge.call(store.free()))
        .register(registry);
    for (CacheCounter counter : CacheCounter.values()) {
      CounterWithCallback.builder()
          .name("intarsia_read_cache_" + counter.name().toLowerCase(Locale.ROOT) + "_total")
          .help(counter.description())
          .callback(metric -> metric.call((double) counter.total()))
          .register(registry);
    }
  }

  private void gauge(
      PrometheusRegistry registry, String name, String help, ToDoubleFunction<LibraryStats> value) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .callback(gauge -> gauge.call(value.applyAsDouble(stats())))
        .register(registry);
  }

  private synchronized LibraryStats stats() {
    LibraryStats cached = stats;
    if (cached == null || System.nanoTime() - loadedNanos > CACHE_TTL_NANOS) {
      try {
        cached = library.stats();
      } catch (IOException e) {
        cached = cached == null ? new LibraryStats(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0) : cached;
      }
      stats = cached;
      loadedNanos = System.nanoTime();
    }
    return cached;
  }

  private double free() {
    try {
      return Files.getFileStore(library.directory()).getUsableSpace();
    } catch (IOException e) {
      return Double.NaN;
    }
  }
}
