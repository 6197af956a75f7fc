package io.intarsia.maintain.scan;

import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.packages.advisory.Severity;
import java.util.List;

/**
 * What a scan has found.
 *
 * @param findings those that passed the filter, the most urgent first
 * @param warnings for the user, such as about an expired exception
 * @param outcome the summary that the store records
 */
public record VersionScan(
    List<Vulnerability> findings,
    List<Gap> gaps,
    List<String> warnings,
    ScanOutcome outcome,
    VersionStatus.Scan counts) {
  /** The stale, missing and unreadable advisories, which a download can fix, unless accepted. */
  public List<String> feedProblems() {
    return gaps.stream()
        .filter(gap -> gap.kind() == GapKind.FEED && !gap.accepted())
        .map(Gap::reason)
        .toList();
  }

  /**
   * One advisory for one installed package.
   *
   * @param source the name of the source package
   * @param description one line for people
   */
  public record Vulnerability(
      String advisory, String source, Severity severity, boolean isFixable, String description) {}
}
