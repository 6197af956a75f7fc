package io.intarsia.cli.command.servers;

import io.intarsia.catalog.Gap;
import io.intarsia.cli.command.StoreLocator;
import io.intarsia.cluster.node.Node;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.Subcommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.store.session.StoreNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

public final class NodesCommand extends Subcommand {
  private static final int MAX_PERCENT = 50;

  private final Argument<Long> filterCacheSize =
      option(
          "--filter-cache-size",
          "SIZE",
          Sizes::parseLong,
          "Set the cache size that the Bloom filters are designed for. A new cluster uses 100GiB.");
  private final Argument<Double> falsePositives =
      option(
          "--filter-errors",
          "PERCENT",
          Converters.percentage(MAX_PERCENT),
          "Set the false-positive rate that the Bloom filters should have when the cache is full. A"
              + " new cluster uses 1 percent.");

  private final Argument<String> forget =
      option(
          "--forget",
          "NODE",
          text -> text,
          "Remove a stopped or gone node from the list, which clears its alert. Its live images"
              + " remain.");

  public NodesCommand(Intarsia program) {
    super(
        program,
        "List a cluster's nodes and servers.",
        "Shows whether each node or server is responding, how much data it has cached, whether that"
            + " includes all of its open disks, and the size and age of its uncommitted writes.",
        "Each node publishes a Bloom filter, a compact summary of its cache. Other nodes use the"
            + " filters to find data. The options tune these filters.");
    examples(
        "intarsia --store cluster.toml nodes",
        "intarsia --store cluster.toml nodes --filter-cache-size 500GiB");
  }

  @Override
  public Integer call() throws IOException {
    List<StoreNode> nodes;
    try (Node own = new Node(StoreLocator.cluster(program))) {
      if (!filterCacheSize.isAbsent() || !falsePositives.isAbsent()) {
        own.setFilters(
            filterCacheSize.orNull(),
            falsePositives.isAbsent() ? null : falsePositives.get() / 100);
      }
      if (!forget.isAbsent()) {
        own.forget(forget.get());
      }
      nodes = own.nodes();
      if (!own.isConnected()) {
        program
            .gaps()
            .add(
                Gap.ofStep(
                    "database",
                    "the database is unreachable; showing the last state known to this host"));
      }
    }
    printList(nodes, NodeJson::of, text -> text(text, nodes));
    return ExitStatus.DONE;
  }

  private static void text(TextOutput text, List<StoreNode> nodes) throws IOException {
    new Columns<StoreNode>()
        .left("NODE", StoreNode::address)
        .left("KIND", StoreNode::kind)
        .left("STATE", StoreNode::state)
        .right("CACHED", node -> Sizes.text(node.cacheBytes()))
        .left("OPEN DISKS", StoreNode::openDisks)
        .right("WRITTEN", node -> node.isNode() ? written(node) : null)
        .right("AGE", node -> node.writtenAge() != null ? Durations.age(node.writtenAge()) : null)
        .print(text, nodes);
  }

  private static String written(StoreNode node) {
    return node.writtenBytes() != null ? Sizes.text(node.writtenBytes()) : "unknown";
  }

  /// @param node `HOST:PORT` for peers; the host name if it does not serve peers
  /// @param kind `node` or `server`
  /// @param state `active`, `unreachable`, `stopped` or `gone`; see [node
  ///   states](nodes.md#node-states)
  /// @param openDisks whether it has cached its open disks: `complete`, `fetching`, `too-large` or
  ///   `failed`; null if unknown
  /// @param writtenBytes the uncommitted writes on its host, as last reported; null if unknown
  /// @param writtenAgeSeconds the age of the oldest of them
  record NodeJson(
      String node,
      String kind,
      String state,
      long cacheBytes,
      @Nullable String openDisks,
      @Nullable Long writtenBytes,
      @Nullable Duration writtenAgeSeconds) {
    static NodeJson of(StoreNode node) {
      return new NodeJson(
          node.address(),
          node.kind(),
          node.state(),
          node.cacheBytes(),
          node.openDisks(),
          node.writtenBytes(),
          node.writtenAge());
    }
  }
}
