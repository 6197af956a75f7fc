package io.intarsia.command.report;

import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.history.ProvenanceNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Prints a tree of versions. It can be thousands of levels deep, so nothing here recurses. */
public final class ProvenanceReport {
  private ProvenanceReport() {}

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
