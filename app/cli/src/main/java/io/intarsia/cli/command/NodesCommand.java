package io.intarsia.cli.command;

import io.intarsia.cluster.database.NodeRows;
import io.intarsia.cluster.node.Node;
import io.intarsia.command.Command;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.TypeConversionException;

final class NodesCommand extends Command {
  private static final double MAX_PERCENT = 50;

  private final Argument<Long> filterCacheSize =
      option(
          "--filter-cache-size",
          "SIZE",
          Sizes::parseLong,
          "Size the Bloom filters of all nodes for a cache of this size. Initial value: 100GiB.");
  private final Argument<Double> falsePositives =
      option(
          "--filter-errors",
          "PERCENT",
          NodesCommand::percent,
          "The false-positive rate of a Bloom filter when the cache is full, in percent."
              + " Initial value: 1.");
  private final Intarsia program;

  NodesCommand(Intarsia program) {
    super(
        "nodes",
        "List a cluster's nodes and servers.",
        "Shows whether each one is responding and how" + " much data it has cached.",
        "Each node publishes a Bloom filter, a compact summary of its cache that tells other"
            + " nodes what they can fetch from it. The options tune these filters.");
    examples(
        "intarsia --store cluster.toml nodes",
        "intarsia --store cluster.toml nodes --filter-cache-size 500GiB");
    this.program = program;
  }

  private static double percent(String text) {
    try {
      double percent = Double.parseDouble(text.replaceFirst(" ?%$", ""));
      if (percent > 0 && percent <= MAX_PERCENT) {
        return percent;
      }
    } catch (NumberFormatException e) {
      // reported below
    }
    throw new TypeConversionException(
        "invalid percentage '" + text + "': expected a number greater than 0 and at most 50");
  }

  @Override
  public Integer call() throws IOException {
    List<NodeRows.Row> nodes;
    try (Node own = new Node(StoreLocator.cluster(program))) {
      if (!filterCacheSize.isAbsent() || !falsePositives.isAbsent()) {
        own.setFilters(
            filterCacheSize.orNull(),
            falsePositives.isAbsent() ? null : falsePositives.get() / 100);
      }
      nodes = own.nodes();
      if (!own.isConnected()) {
        program.note("the database is unreachable; showing the last state known to this host");
      }
    }
    if (program.json()) {
      try (JsonOutput json = program.jsonOutput()) {
        json.array();
        for (NodeRows.Row node : nodes) {
          json.object()
              .put("node", node.address())
              .put("kind", node.kind())
              .put("state", node.state())
              .put("cacheBytes", node.cacheBytes())
              .endObject();
        }
        json.endArray();
      }
      return ExitStatus.DONE;
    }
    List<String[]> rows = new ArrayList<>();
    rows.add(new String[] {"NODE", "KIND", "STATE", "CACHED"});
    for (NodeRows.Row node : nodes) {
      rows.add(
          new String[] {node.address(), node.kind(), node.state(), Sizes.text(node.cacheBytes())});
    }
    try (TextOutput text =
        new TextOutput(program.streams().out(), program.streams().outIsTerminal())) {
      text.table(rows, "lllr");
    }
    return ExitStatus.DONE;
  }
}
