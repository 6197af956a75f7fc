package io.intarsia.server.live;

import io.intarsia.library.live.StoreHosts;
import io.intarsia.server.page.Paginated;
import io.intarsia.server.page.Visit;
import io.intarsia.store.session.StoreNode;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The nodes and servers of a cluster, and the live images on each, for administrators. */
final class NodesPage {
  private static final int PAGE_SIZE = 100;

  private NodesPage() {}

  static void show(Visit visit) throws IOException {
    StoreHosts hosts = visit.library().hosts();
    List<StoreNode> nodes =
        hosts.nodes().stream().sorted(Comparator.comparing(StoreNode::isActive)).toList();
    if (hosts.here() == null) {
      visit.show("Nodes", "live/no-nodes.jte", Map.of());
      return;
    }
    Map<String, HostedImages> hosted = HostedImages.of(visit.library().liveRecords().list());
    Set<String> ids = nodes.stream().map(StoreNode::id).collect(Collectors.toSet());
    List<HostedImages> others =
        hosted.values().stream().filter(host -> !ids.contains(host.home().id())).toList();
    visit.show(
        "Nodes",
        "live/nodes.jte",
        Map.of(
            "nodes",
            Paginated.of(visit, nodes, PAGE_SIZE),
            "silent",
            nodes.stream().filter(node -> !node.isActive()).count(),
            "hosted",
            hosted,
            "others",
            others));
  }
}
