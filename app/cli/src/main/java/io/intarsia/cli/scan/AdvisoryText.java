package io.intarsia.cli.scan;

import io.intarsia.bytes.text.ControlCharacters;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.packages.advisory.Severity;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** Prints the totals and the base images to update, and then the findings by source package. */
public final class AdvisoryText {
  private final AdvisoryReport report;
  private final boolean isWholeLibrary;

  /**
   * @param isWholeLibrary whether to start with the base images, and rank them by default versions
   */
  public AdvisoryText(AdvisoryReport report, boolean isWholeLibrary) {
    this.report = report;
    this.isWholeLibrary = isWholeLibrary;
  }

  public void print(TextOutput text) throws IOException {
    BaseRanking bases = new BaseRanking(report, isWholeLibrary);
    if (isWholeLibrary && !bases.isEmpty()) {
      bases.print(text);
      text.line();
    }
    totals(text);
    for (String line : report.scope()) {
      text.line(oneLine(line));
    }
    if (!isWholeLibrary && !bases.isEmpty()) {
      bases.print(text.line());
    }
    for (SourceGroup group : SourceGroup.of(report)) {
      group.print(text.line());
    }
    if (!report.isComplete()) {
      text.line();
    }
    for (GapRow gap : report.rows) {
      for (String line : gap.lines(text.shortening())) {
        text.line(oneLine(line));
      }
    }
  }

  /** Keeps a file's name from adding lines to the report. */
  static String oneLine(String text) {
    return ControlCharacters.replace(text, _ -> "\uFFFD");
  }

  private void totals(TextOutput text) throws IOException {
    text.line(
        report.isClean()
            ? "no known vulnerabilities found"
            : AdvisoryReport.count(report.reported.size(), "finding")
                + (report.isComplete() ? "" : "; the scan is incomplete"));
    if (report.hasFindings()) {
      Columns<Boolean> columns =
          new Columns<Boolean>().left("", isFixable -> isFixable ? "fixable" : "no fix");
      for (Severity severity : List.of(Severity.values()).reversed()) {
        columns.right(
            severity.name(),
            isFixable ->
                findings(isFixable).filter(each -> each.advisory.severity() == severity).count());
      }
      columns
          .right("TOTAL", isFixable -> findings(isFixable).count())
          .print(text, List.of(true, false));
    }
  }

  private Stream<Finding> findings(boolean isFixable) {
    return report.reported.stream().filter(each -> each.isFixable() == isFixable);
  }
}
