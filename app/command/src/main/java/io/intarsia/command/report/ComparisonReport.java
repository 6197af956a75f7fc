package io.intarsia.command.report;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.compare.Comparison;
import io.intarsia.library.compare.Comparison.Modified;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

public final class ComparisonReport {
  private ComparisonReport() {}

  public static void json(JsonOutput json, Comparison comparison) {
    json.object();
    paths(json, "added", comparison.added());
    paths(json, "removed", comparison.removed());
    json.array("modified");
    for (Modified each : comparison.modified()) {
      json.object().putName("path", each.path()).put("changed", each.changed()).endObject();
    }
    json.endArray().endObject();
  }

  /** Writes paths as strings. Those that are not UTF-8 also appear under {@code <key>Bytes}. */
  private static void paths(JsonOutput json, String key, List<byte[]> paths) {
    boolean allUtf8 = true;
    json.array(key);
    for (byte[] path : paths) {
      json.add(new String(path, StandardCharsets.UTF_8));
      allUtf8 &= JsonOutput.isUtf8(path);
    }
    json.endArray();
    if (allUtf8) {
      return;
    }
    json.array(key + "Bytes");
    for (byte[] path : paths) {
      if (!JsonOutput.isUtf8(path)) {
        json.object().putName("path", path).endObject();
      }
    }
    json.endArray();
  }

  /** Unless {@code all} is set, files that differ only in their timestamps are just counted. */
  public static void text(TextOutput text, Comparison comparison, boolean all) throws IOException {
    List<Modified> modified =
        comparison.modified().stream()
            .filter(each -> all || !each.changed().equals(List.of("mtime")))
            .toList();
    int omitted = comparison.modified().size() - modified.size();
    for (byte[] path : comparison.removed()) {
      text.print("- ").name(path).line();
    }
    for (byte[] path : comparison.added()) {
      text.print("+ ").name(path).line();
    }
    for (Modified each : modified) {
      text.print("~ ").name(each.path()).line("  (" + String.join(", ", each.changed()) + ")");
    }
    text.line(
        comparison.added().size()
            + " added, "
            + comparison.removed().size()
            + " removed, "
            + modified.size()
            + " modified"
            + (omitted == 0
                ? ""
                : ", " + omitted + " with only a new timestamp (listed by --all)"));
  }
}
