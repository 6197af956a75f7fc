package io.intarsia.command.report;

import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.patch.FilePatch;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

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

  /// @param path as in [compare](#compare)
  /// @param added line counts; null for a binary file
  /// @param removed line counts; null for a binary file
  public record ChangedLinesJson(
      byte[] path, @Nullable Long added, @Nullable Long removed, NotExaminedKeys notExaminedKeys) {
    public static ChangedLinesJson of(FilePatch each) {
      return new ChangedLinesJson(
          each.path(),
          each.text() ? each.added() : null,
          each.text() ? each.removed() : null,
          NotExaminedKeys.NONE);
    }
  }
}
