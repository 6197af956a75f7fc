package io.intarsia.command.report;

import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.compare.FileDifference;
import io.intarsia.library.compare.FileDifference.Kind;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Prints the differences between two versions as they are found. */
public final class ComparisonReport {

  private final Source source;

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

  /** Unless {@code all} is set, files that differ only in their timestamps are just counted. */
  public void text(TextOutput text, boolean all) throws IOException {
    source.visit(
        List.of(Set.of(Kind.REMOVED), Set.of(Kind.ADDED), Set.of(Kind.MODIFIED)),
        each -> line(text, each, all));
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

  public Record json() {
    return CompareJson.of(source);
  }
}
