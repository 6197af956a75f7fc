package io.intarsia.maintain.scan;

import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.library.status.ReleaseService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Summarizes a scan per version, for its status and the alerts. */
public final class ScanSummary {
  /** Half of the server's maximum message size. */
  private static final int BATCH_BYTES = 512 << 10;

  private final Map<ImageReference, ScanOutcome> outcomes = new LinkedHashMap<>();

  private final Set<ImageReference> incomplete;
  private final List<ReleaseService.Report> counts = new ArrayList<>();

  public ScanSummary(List<Unexamined> unexamined) {
    incomplete = unexamined.stream().map(Unexamined::version).collect(Collectors.toSet());
  }

  public void add(VersionScan result) {
    add(result.outcome());
    add(result.outcome().version(), result.counts());
  }

  public void add(ImageReference version, VersionStatus.Scan scan) {
    counts.add(new ReleaseService.Report(version, VersionStatus.of(scan)));
  }

  public void add(ScanOutcome outcome) {
    outcomes.put(outcome.version(), outcome);
  }

  public void add(ImageReference version, List<String> findings, boolean isComplete) {
    add(ScanOutcome.of(version, isComplete && !incomplete.contains(version), findings));
  }

  /**
   * An upper bound on the JSON size: 12 bytes per mark, 6 per escaped character, 400 for the rest.
   */
  private static int maxBytes(ScanOutcome outcome) {
    return 12 * (outcome.marks().size() + outcome.suppressed().size())
        + 6 * String.join("", outcome.examples()).length()
        + 400;
  }

  /**
   * Records the results in the library. A failure here does not fail the scan.
   *
   * @param command the scanner's command; empty for advisories
   */
  public void report(LibraryServices library, String command, Consumer<String> note) {
    try {
      List<ScanOutcome> batch = new ArrayList<>();
      int bytes = 0;
      for (ScanOutcome outcome : outcomes.values()) {
        if (bytes > 0 && bytes + maxBytes(outcome) > BATCH_BYTES) {
          library.reportScan(command, List.copyOf(batch));
          batch.clear();
          bytes = 0;
        }
        batch.add(outcome);
        bytes += maxBytes(outcome);
      }
      library.reportScan(command, batch);
      for (var some :
          counts.stream().gather(Gatherers.windowFixed(ReleaseService.MAX_REPORTS)).toList()) {
        library.releases().record(some);
      }
    } catch (IOException e) {
      note.accept("cannot record this scan for the web UI: " + e.getMessage());
    }
  }
}
