package io.intarsia.command.report;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.patch.FilePatch;
import java.io.IOException;

/** Reports the number of changed lines per file and in total. */
public final class ChangedLinesReport {
  private final TextOutput text;
  private long files;
  private long added;
  private long removed;

  public ChangedLinesReport(TextOutput text) {
    this.text = text;
  }

  public void add(FilePatch each) throws IOException {
    files++;
    added += each.added();
    removed += each.removed();
    String counts =
        each.text() ? "%7s %7s  ".formatted("+" + each.added(), "-" + each.removed()) : "binary";
    text.print("%-17s".formatted(counts)).name(each.path()).line();
  }

  public void end() throws IOException {
    text.line(files + " files differ, " + added + " lines added, " + removed + " removed");
  }

  public static void json(JsonOutput json, FilePatch each) {
    json.object()
        .putName("path", each.path())
        .putOptional("added", each.text() ? each.added() : null)
        .putOptional("removed", each.text() ? each.removed() : null)
        .endObject();
  }
}
