package io.intarsia.server.monitor;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.overview.ImageCondition;
import io.intarsia.library.overview.ImageStatus;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** The number of images with each mark, as on the start page. */
record ImageMetrics(LibraryServices library) implements MultiCollector {
  @Override
  public MetricSnapshots collect() {
    Map<Labels, Double> counts = new HashMap<>();
    try {
      Collection<ImageStatus> images = LocalServices.of(library).overview().statuses().values();
      for (ImageCondition condition : ImageCondition.values()) {
        counts.put(
            Labels.of("mark", condition.key()),
            (double) images.stream().filter(condition::selects).count());
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot read the images for the metrics", e);
    }
    return MetricSnapshots.of(
        BackupMetrics.gauge("intarsia_marked_images", "Number of images, by mark", counts));
  }
}
