package io.intarsia.cli.scan;

import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.UnexaminedParts;
import io.intarsia.command.terminal.Shortening;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.maintain.scan.VersionScan;
import io.intarsia.maintain.scan.VersionScan.Vulnerability;
import io.intarsia.packages.filter.FindingFilter;
import io.intarsia.remote.protocol.Failure;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Scans one version at a time, all with the same advisories. Records nothing. Thread-safe. */
public final class VersionScanner implements Closeable {
  private final Intarsia program;
  private final Advisories advisories;

  /**
   * @param advisories files or directories; empty to download the feeds that the versions need
   */
  public VersionScanner(Intarsia program, List<Path> advisories) {
    this.program = program;
    this.advisories = new Advisories(program, advisories);
  }

  /**
   * Fails if a feed that this version needs is unavailable. Other versions can still be scanned.
   */
  public synchronized VersionScan scan(
      LibraryServices library, ImageReference version, FindingFilter filter) throws IOException {
    VersionSummary summary = library.show(version).summary();
    List<Unexamined> unexamined =
        new UnexaminedParts(program, library).of(summary.reference()).all();
    AdvisoryScan scan =
        new AdvisoryScan(library, advisories, program.gaps().accepted(), Shortening.none());
    AdvisoryReport report = scan.runWithoutBases(summary, unexamined, filter);
    List<Gap> gaps = new ArrayList<>(scan.missingFeeds(summary));
    gaps.addAll(report.gaps());
    return new VersionScan(
        report.reported.stream().map(VersionScanner::vulnerability).toList(),
        gaps,
        report.warnings(),
        report.outcome(0),
        report.counts(0));
  }

  /** Like {@link #scan}, but an unavailable feed gives an incomplete scan without findings. */
  public synchronized VersionScan scanDespiteOutage(
      LibraryServices library, ImageReference version, FindingFilter filter) throws IOException {
    try {
      return scan(library, version, filter);
    } catch (IOException e) {
      if (!advisories.isOutage(e) || Thread.currentThread().isInterrupted()) {
        throw e;
      }
      Gap gap =
          Gap.of(
              GapKind.FEED,
              version.name(),
              version.version(),
              "advisories",
              Failure.of(e).message());
      var counts = new VersionStatus.Scan(false, 0, new VersionStatus.Fixable(0, 0, 0, 0, 0), null);
      return new VersionScan(
          List.of(),
          program.gaps().accepted().mark(List.of(gap)),
          List.of(),
          ScanOutcome.of(version, false, List.of()),
          counts);
    }
  }

  private static Vulnerability vulnerability(Finding finding) {
    return new Vulnerability(
        finding.advisory.id(),
        Finding.source(finding.installed),
        finding.advisory.severity(),
        finding.isFixable(),
        finding.example());
  }

  @Override
  public void close() throws IOException {
    advisories.close();
  }
}
