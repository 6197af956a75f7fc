package io.intarsia.cli.command;

import io.intarsia.cluster.database.NodeRows;
import io.intarsia.cluster.node.Node;
import io.intarsia.command.Command;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Word;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.TypeConversionException;

/** {@code intarsia nodes}. */
final class NodesCommand extends Command {
  private static final double MOST_PERCENT = 50;

  private final Word<Long> filterCacheSize =
      option(
          "--filter-cache-size",
          "SIZE",
          Sizes::parseLong,
          "Make the filters by which nodes find what others have for caches of this size, on all"
              + " nodes (at first 100GiB).");
  private final Word<Double> wrongAnswers =
      option(
          "--filter-errors",
          "PERCENT",
          NodesCommand::percent,
          "How often a full filter may name what a node does not have (at first 1).");
  private final Intarsia program;

  NodesCommand(Intarsia program) {
    super(
        "nodes",
        "Lists the nodes and servers on a shared store, whether they answer, and what they have"
            + " cached.");
    examples(
        "intarsia --store cluster.toml nodes",
        "intarsia --store cluster.toml nodes --filter-cache-size 500GiB");
    this.program = program;
  }

  private static double percent(String text) {
    try {
      double percent = Double.parseDouble(text.replaceFirst(" ?%$", ""));
      if (percent > 0 && percent <= MOST_PERCENT) {
        return percent;
      }
    } catch (NumberFormatException e) {
      // said below
    }
    throw new TypeConversionException("'" + text + "' is no number above 0 and up to 50");
  }

  @Override
  public Integer call() throws IOException {
    List<NodeRows.Row> nodes;
    try (Node own = new Node(StorePlace.cluster(program))) {
      if (!filterCacheSize.isAbsent() || !wrongAnswers.isAbsent()) {
        own.setFilters(
            filterCacheSize.orNull(), wrongAnswers.isAbsent() ? null : wrongAnswers.get() / 100);
      }
      nodes = own.nodes();
      if (!own.isConnected()) {
        program.note("the database does not answer: this is what this host knew last");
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
