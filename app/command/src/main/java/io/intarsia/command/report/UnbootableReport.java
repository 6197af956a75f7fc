package io.intarsia.command.report;

import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.inspection.UnbootableVersion;
import java.io.IOException;
import java.util.List;

/** The output of {@code outdated --unbootable}. */
public final class UnbootableReport {
  private UnbootableReport() {}

  public static void text(TextOutput text, List<UnbootableVersion> found) throws IOException {
    if (!found.isEmpty()) {
      new Columns<UnbootableVersion>()
          .left("IMAGE", each -> each.image() + "@" + each.version())
          .left(
              "LAST GOOD",
              each -> each.lastGood() == null ? "none" : each.image() + "@" + each.lastGood())
          .left("PROBLEM", each -> each.problems().getFirst())
          .printFirstRows(text, found);
    }
  }
}
