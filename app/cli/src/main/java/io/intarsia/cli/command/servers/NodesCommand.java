package io.intarsia.cli.command.servers;

import io.intarsia.cli.command.StoreLocator;
import io.intarsia.cluster.node.Node;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.Subcommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.Converters;
import io.intarsia.command.terminal.Durations;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.store.session.StoreNode;
import java.io.IOException;
import java.util.List;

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
          "Set the false-positive rate that the Bloom filters should have when the cache is full. A new cluster uses"
              + " 1 percent.");

  private final Argument<String> forget =
      option(
          "--forget",
          "NODE",
          text -> text,
          "Remove a stopped or gone node from the list, which clears its alert. Its live images remain.");

  public NodesCommand(Intarsia program) {
    super(
        program,
        "List a cluster's nodes and servers.",
        "Shows whether each node or server is responding, how much data it has cached, whether that includes all of its open disks, and the size and age of its uncommitted writes.",
        "Each node publishes a Bloom filter, a compact summary of its cache. Other nodes use the filters to find"
            + " data. The options tune these filters.");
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
        program.note("the database is unreachable; showing the last state known to this host");
      }
    }
    printList(nodes, NodesCommand::json, text -> text(text, nodes));
    return ExitStatus.DONE;
  }

  private static void json(JsonOutput json, StoreNode node) {
    json.object()
        .put("node", node.address())
        .put("kind", node.kind())
        .put("state", node.state())
        .put("cacheBytes", node.cacheBytes())
        .put("openDisks", node.openDisks())
        .putOptional("writtenBytes", node.writtenBytes())
        .putOptional(
            "writtenAgeSeconds", node.writtenAge() != null ? node.writtenAge().toSeconds() : null)
        .endObject();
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
}
