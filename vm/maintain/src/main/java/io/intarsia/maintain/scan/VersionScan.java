package io.intarsia.maintain.scan;

import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.packages.advisory.Severity;
import java.util.List;

/**
 * What a scan has found.
 *
 * @param findings those that passed the filter, the most urgent first
 * @param gaps why the scan is incomplete, apart from a distribution for which no feed exists
 * @param feedProblems the stale, missing and unreadable advisories, which a download can fix
 * @param warnings for the user, such as about a release past its end of life
 * @param outcome the summary that the store records
 */
public record VersionScan(
    List<Vulnerability> findings,
    List<String> gaps,
    List<String> feedProblems,
    List<String> warnings,
    ScanOutcome outcome,
    VersionStatus.Scan counts) {
  /**
   * One advisory for one installed package.
   *
   * @param source the name of the source package
   * @param description one line for people
   */
  public record Vulnerability(
      String advisory, String source, Severity severity, boolean isFixable, String description) {}
}
