package io.intarsia.server.monitor;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.LibraryServices;
import io.intarsia.live.LiveImage;
import io.intarsia.live.LiveState;
import io.intarsia.live.LiveStates;
import io.intarsia.store.session.StoreHost;
import io.intarsia.store.session.StoreNode;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Prometheus metrics for the nodes and live images of a cluster. An unknown value is NaN. */
final class NodeMetrics implements MultiCollector {
  private static final List<String> STATES = List.of("active", "unreachable", "stopped", "gone");

  private final LibraryServices library;

  /**
   * @param library opened with an administrator's permissions
   */
  NodeMetrics(LibraryServices library) {
    this.library = library;
  }

  @Override
  public MetricSnapshots collect() {
    List<MetricSnapshot> all = new ArrayList<>();
    try {
      StoreHost host = library.liveRecords().host();
      if (host != null) {
        all.addAll(ofNodes(host.nodes()));
        all.addAll(ofLiveImages(new LiveStates(library).of(library.liveRecords().list())));
      }
    } catch (IOException e) {
      DebugLog.ignored(
          "cannot read the nodes for the metrics", e); // older values would look healthy
    }
    return new MetricSnapshots(all);
  }

  private static List<GaugeSnapshot> ofNodes(List<StoreNode> listed) {
    Map<Labels, StoreNode> all = new HashMap<>();
    Map<Labels, Double> states = new HashMap<>();
    for (StoreNode node : listed) {
      Labels labels = Labels.of("node", node.address(), "id", node.id(), "kind", node.kind());
      all.put(labels, node);
      STATES.forEach(
          state -> states.put(labels.add("state", state), state.equals(node.state()) ? 1.0 : 0.0));
    }
    Map<Labels, StoreNode> nodes = new HashMap<>(all);
    nodes.values().removeIf(node -> !node.isNode());
    return List.of(
        BackupMetrics.gauge(
            "intarsia_node_state", "1 for the current state of a node or server", states),
        gauge(
            "intarsia_node_heartbeat_age_seconds",
            "Time since the last heartbeat",
            all,
            node -> (double) node.silence().toSeconds()),
        gauge(
            "intarsia_node_cache_bytes",
            "Size of a node's download cache",
            nodes,
            node -> (double) node.cacheBytes()),
        gauge(
            "intarsia_node_cache_complete",
            "1 if a node has all that its open disks need",
            nodes,
            NodeMetrics::completeness),
        gauge(
            "intarsia_node_uncommitted_bytes",
            "Uncommitted writes on a node's host",
            nodes,
            node -> bytes(node.writtenBytes())),
        gauge(
            "intarsia_node_uncommitted_age_seconds",
            "Age of the oldest uncommitted write on a node's host",
            nodes,
            node -> age(node.writtenBytes(), node.writtenAge())),
        gauge(
            "intarsia_node_commit_interval_seconds",
            "Age at which a node commits a write automatically",
            nodes,
            node ->
                node.commits() == null
                    ? Double.NaN
                    : (double) node.commits().interval().toSeconds()),
        gauge(
            "intarsia_node_commit_delay_seconds",
            "Time for which a node's oldest unfinished automatic commit has been due",
            nodes,
            node ->
                node.commits() == null ? Double.NaN : (double) node.commits().delay().toSeconds()));
  }

  private static List<GaugeSnapshot> ofLiveImages(List<LiveState> states) {
    Map<Labels, LiveImage> images = new HashMap<>();
    for (LiveState state : states) {
      LiveImage image = state.image();
      images.put(
          Labels.of("live", image.name(), "host", Objects.toString(image.host(), "")), image);
    }
    return List.of(
        gauge(
            "intarsia_live_uncommitted_bytes",
            "Uncommitted writes of a live image",
            images,
            image -> bytes(image.knownBytes())),
        gauge(
            "intarsia_live_uncommitted_age_seconds",
            "Age of a live image's oldest uncommitted write",
            images,
            image -> age(image.knownBytes(), image.writtenAge())),
        gauge(
            "intarsia_live_journal_bytes",
            "Size of a live image's journal",
            images,
            image -> bytes(image.journalBytes())),
        gauge(
            "intarsia_live_flush_wait_seconds",
            "Longest wait of a flush for the journal in the last five minutes",
            images,
            image ->
                image.durability() == null
                    ? Double.NaN
                    : (double) image.durability().flushWaitSeconds()));
  }

  private static double completeness(StoreNode node) {
    return switch (node.openDisks()) {
      case null -> Double.NaN;
      case "complete" -> 1;
      default -> 0;
    };
  }

  private static double bytes(@Nullable Long bytes) {
    return bytes == null ? Double.NaN : bytes.doubleValue();
  }

  private static double age(@Nullable Long bytes, @Nullable Duration age) {
    if (age != null) {
      return (double) age.toSeconds();
    }
    return bytes != null && bytes == 0 ? 0 : Double.NaN;
  }

  private static <T> GaugeSnapshot gauge(
      String name, String help, Map<Labels, T> items, ToDoubleFunction<T> value) {
    Map<Labels, Double> values = new HashMap<>();
    items.forEach((labels, item) -> values.put(labels, value.applyAsDouble(item)));
    return BackupMetrics.gauge(name, help, values);
  }
}
