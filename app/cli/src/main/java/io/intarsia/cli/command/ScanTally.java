package io.intarsia.cli.command;

import io.intarsia.library.Library;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.packages.advisory.Advisory;
import io.intarsia.packages.advisory.Findings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** Sums up a scan for each version, for the library's start page. */
final class ScanTally {
  /** Half of the longest message that a server takes. */
  private static final int BATCH_BYTES = 512 << 10;

  /** The publishers' words for severities, the worst first. */
  private static final List<String> SEVERE =
      List.of("critical", "high", "important", "medium", "moderate");

  private final Map<ImageReference, ScanOutcome> outcomes = new LinkedHashMap<>();

  /** Takes what advisories say of a version. */
  void add(ImageReference version, Findings.Result result, boolean isWhole) {
    record Hit(int rank, String text) {}
    List<Hit> hits = new ArrayList<>();
    result
        .vulnerable()
        .forEach((software, advisories) ->
            advisories.forEach(advisory ->
                hits.add(new Hit(rank(advisory), advisory.id() + " in " + software.name()))));
    hits.sort(Comparator.comparingInt(Hit::rank).thenComparing(Hit::text));
    add(version, hits.stream().map(Hit::text).toList(), isWhole && result.gaps().isEmpty());
  }

  /** Takes the findings in a version. */
  void add(ImageReference version, List<String> findings, boolean isWhole) {
    outcomes.put(version, ScanOutcome.of(version, isWhole, findings));
  }

  /** As JSON: a mark has 12 characters, an escaped character 6, and the rest under 400. */
  private static int mostBytes(ScanOutcome outcome) {
    return 12 * outcome.marks().size() + 6 * String.join("", outcome.examples()).length() + 400;
  }

  private static int rank(Advisory advisory) {
    int rank = SEVERE.indexOf(String.valueOf(advisory.severity()).toLowerCase(Locale.ROOT));
    return rank < 0 ? SEVERE.size() : rank;
  }

  /**
   * Hands it to the library. The scan has done its work also where that fails.
   *
   * @param command of the scanner; empty for advisories
   */
  void report(Library library, String command, Consumer<String> note) {
    try {
      List<ScanOutcome> batch = new ArrayList<>();
      int bytes = 0;
      for (ScanOutcome outcome : outcomes.values()) {
        if (bytes >= BATCH_BYTES) {
          library.reportScan(command, List.copyOf(batch));
          batch.clear();
          bytes = 0;
        }
        batch.add(outcome);
        bytes += mostBytes(outcome);
      }
      library.reportScan(command, batch);
    } catch (IOException e) {
      note.accept("cannot record this scan for the web UI: " + e.getMessage());
    }
  }
}
