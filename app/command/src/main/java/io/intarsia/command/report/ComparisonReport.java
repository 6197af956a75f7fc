package io.intarsia.command.report;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.compare.FileDifference;
import io.intarsia.library.compare.FileDifference.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Prints the differences between two versions as they are found. */
public final class ComparisonReport {
  private static final List<Kind> JSON_ORDER = List.of(Kind.ADDED, Kind.REMOVED, Kind.MODIFIED);

  private final Source source;
  private int openedArrays;
  private long added;
  private long removed;
  private long modified;
  private long omitted;

  /** Visits the differences of each set of kinds in turn. */
  @FunctionalInterface
  public interface Source {
    void visit(List<Set<Kind>> groups, FileDifference.Visitor visitor) throws IOException;
  }

  public ComparisonReport(Source source) {
    this.source = source;
  }

  private void visit(List<Kind> order, FileDifference.Visitor visitor) throws IOException {
    source.visit(order.stream().map(Set::of).toList(), visitor);
  }

  /** Writes paths as strings. Those that are not UTF-8 also appear under {@code <key>Bytes}. */
  public void json(JsonOutput json) throws IOException {
    Set<Kind> withBytes = EnumSet.noneOf(Kind.class);
    visit(
        JSON_ORDER,
        each -> {
          advanceTo(json, each.kind());
          if (each.kind() == Kind.MODIFIED) {
            json.object().putName("path", each.path()).put("changed", each.changed()).endObject();
          } else {
            json.add(new String(each.path(), StandardCharsets.UTF_8));
            if (!JsonOutput.isUtf8(each.path())) {
              withBytes.add(each.kind());
            }
          }
        });
    advanceTo(json, JSON_ORDER.getLast());
    json.endArray();
    for (Kind kind : withBytes) {
      json.array(key(kind) + "Bytes");
      visit(
          List.of(kind),
          each -> {
            if (!JsonOutput.isUtf8(each.path())) {
              json.object().putName("path", each.path()).endObject();
            }
          });
      json.endArray();
    }
    json.endObject();
  }

  /** The document starts with the first difference, so that an early error prints nothing. */
  private void advanceTo(JsonOutput json, Kind kind) {
    for (; openedArrays <= JSON_ORDER.indexOf(kind); openedArrays++) {
      (openedArrays == 0 ? json.object() : json.endArray())
          .array(key(JSON_ORDER.get(openedArrays)));
    }
  }

  private static String key(Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  /** Unless {@code all} is set, files that differ only in their timestamps are just counted. */
  public void text(TextOutput text, boolean all) throws IOException {
    visit(List.of(Kind.REMOVED, Kind.ADDED, Kind.MODIFIED), each -> line(text, each, all));
    text.line(
        added
            + " added, "
            + removed
            + " removed, "
            + modified
            + " modified"
            + (omitted == 0
                ? ""
                : ", " + omitted + " with only a new timestamp (listed by --all)"));
  }

  private void line(TextOutput text, FileDifference each, boolean all) throws IOException {
    if (each.kind() == Kind.REMOVED) {
      removed++;
      text.print("- ").name(each.path()).line();
    } else if (each.kind() == Kind.ADDED) {
      added++;
      text.print("+ ").name(each.path()).line();
    } else if (all || !each.isTimeOnly()) {
      modified++;
      text.print("~ ").name(each.path()).line("  (" + String.join(", ", each.changed()) + ")");
    } else {
      omitted++;
    }
  }
}
