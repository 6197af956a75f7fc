package io.intarsia.command.report;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.history.ProvenanceNode;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Prints a tree of versions. It can be thousands of levels deep, so nothing here recurses. */
public final class ProvenanceReport {
  private ProvenanceReport() {}

  private record Step(List<ProvenanceNode> nodes, int next) {}

  public static void json(JsonOutput json, ProvenanceNode root) {
    Deque<Step> stack = new ArrayDeque<>();
    begin(json, root);
    stack.push(new Step(root.derived(), 0));
    while (!stack.isEmpty()) {
      Step step = stack.pop();
      if (step.next == step.nodes.size()) {
        json.endArray().endObject();
        continue;
      }
      ProvenanceNode node = step.nodes.get(step.next);
      stack.push(new Step(step.nodes, step.next + 1));
      begin(json, node);
      stack.push(new Step(node.derived(), 0));
    }
  }

  private static void begin(JsonOutput json, ProvenanceNode node) {
    json.object()
        .put("image", node.image())
        .put("version", node.version())
        .put("created", node.created())
        .put("removed", node.removed())
        .put("asked", node.asked())
        .array("derived");
  }

  public static void text(TextOutput text, List<FamilyTree.Row> tree) throws IOException {
    List<String[]> rows = new ArrayList<>();
    for (FamilyTree.Row row : tree) {
      rows.add(cells(row));
      if (!row.folded().isEmpty()) {
        rows.add(new String[] {"  ".repeat(row.depth()) + "└ (" + row.folded() + ")", "", ""});
      }
    }
    text.table(rows, "lll");
  }

  private static String[] cells(FamilyTree.Row row) {
    ProvenanceNode node = row.version();
    String indent =
        row.beginsBranch() ? "  ".repeat(row.depth() - 1) + "└ " : "  ".repeat(row.depth());
    return new String[] {
      indent + node.image() + (node.isVisible() ? "@" + node.version() : ""),
      node.isVisible() ? Times.withZone(node.created()) : "",
      ((node.removed() ? "(removed)" : "") + (node.asked() ? "  <" : "")).strip()
    };
  }
}
