package io.intarsia.maintain.scan;

import io.intarsia.catalog.Gap;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.scan.ScanFindings;
import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.library.status.ReleaseService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/** Summarizes a scan per version, for its status and the alerts. */
public final class ScanSummary {
  /** Half of the server's maximum message size. */
  private static final int BATCH_BYTES = 512 << 10;

  private final Map<ImageReference, ScanOutcome> outcomes = new LinkedHashMap<>();
  private final Map<ImageReference, ScanOutcome> unchecked = new LinkedHashMap<>();
  private final List<ReleaseService.Report> counts = new ArrayList<>();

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
    add(ScanOutcome.of(version, isComplete, findings));
  }

  /**
   * Raises an alert for the open gaps of a version, or ends it. A gap raises one only once, however
   * its reason changes.
   */
  public void addGaps(ImageReference version, List<Gap> gaps) {
    Map<Integer, String> open = new LinkedHashMap<>();
    for (Gap gap : gaps) {
      if (!gap.accepted()) {
        open.putIfAbsent(ScanOutcome.mark(gap.kind() + " " + gap.name()), example(gap));
      }
    }
    unchecked.put(
        version,
        new ScanOutcome(
            version,
            true,
            open.size(),
            List.copyOf(open.values()),
            List.copyOf(open.keySet()),
            List.of()));
  }

  /** Shortens the reason rather than what accepts it. */
  private static String example(Gap gap) {
    String ending = gap.text().substring(gap.warning().length());
    String reason = gap.reason();
    int room = Math.max(0, ScanOutcome.MAX_CHARACTERS - ending.length() - 3);
    return reason.codePointCount(0, reason.length()) <= room + 3
        ? reason + ending
        : reason.substring(0, reason.offsetByCodePoints(0, room)) + "..." + ending;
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
      report(library, command, outcomes.values());
      report(library, (ScanFindings.FEED_CHECK + " " + command).strip(), unchecked.values());
      for (var some :
          counts.stream().gather(Gatherers.windowFixed(ReleaseService.MAX_REPORTS)).toList()) {
        library.releases().record(some);
      }
    } catch (IOException e) {
      note.accept("cannot record this scan for the web UI: " + e.getMessage());
    }
  }

  private static void report(LibraryServices library, String command, Collection<ScanOutcome> all)
      throws IOException {
    List<ScanOutcome> batch = new ArrayList<>();
    int bytes = 0;
    for (ScanOutcome outcome : all) {
      if (bytes > 0 && bytes + maxBytes(outcome) > BATCH_BYTES) {
        library.reportScan(command, List.copyOf(batch));
        batch.clear();
        bytes = 0;
      }
      batch.add(outcome);
      bytes += maxBytes(outcome);
    }
    if (!batch.isEmpty()) {
      library.reportScan(command, batch);
    }
  }
}
