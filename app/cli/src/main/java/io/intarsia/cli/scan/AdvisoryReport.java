package io.intarsia.cli.scan;

import io.intarsia.bytes.text.NameList;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.command.terminal.VersionNumbers;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.scan.ScanOutcome;
import io.intarsia.maintain.scan.ScanSummary;
import io.intarsia.packages.advisory.Feed;
import io.intarsia.packages.advisory.Severity;
import io.intarsia.packages.filter.Suppression;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result of a scan for vulnerable packages. */
public final class AdvisoryReport {
  final List<VersionSummary> versions;
  final List<Finding> reported;
  final List<GapRow> rows;

  /** By {@code NAME@V}, or by the empty text for those that concern all versions. */
  private final Map<String, List<Gap>> gapsByVersion;

  private final List<Finding> all;
  private final List<Feed> feeds;
  private final List<String> notes;
  private final List<String> warnings;

  AdvisoryReport(
      List<VersionSummary> versions,
      List<Finding> all,
      List<GapRow> rows,
      List<Feed> feeds,
      List<String> notes,
      List<String> warnings) {
    this.versions = versions;
    this.all = all;
    this.reported = all.stream().filter(each -> !each.images.isEmpty()).toList();
    this.rows = rows;
    this.gapsByVersion =
        gaps().stream()
            .collect(
                Collectors.groupingBy(
                    gap -> gap.version() == null ? "" : gap.image() + "@" + gap.version()));
    this.feeds = feeds;
    this.notes = notes;
    this.warnings = warnings;
  }

  static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  List<ImageReference> images(BitSet indexes) {
    return indexes.stream().mapToObj(index -> versions.get(index).reference()).toList();
  }

  NameList names(BitSet indexes) {
    return VersionNumbers.byImage(images(indexes));
  }

  /** Whether any finding passed the filters. */
  public boolean hasFindings() {
    return !reported.isEmpty();
  }

  /** Whether there are no findings at all, and no gaps. */
  boolean isClean() {
    return all.isEmpty() && isComplete();
  }

  /** Whether all packages were compared with all advisories. */
  public boolean isComplete() {
    return rows.isEmpty();
  }

  public List<Gap> gaps() {
    return rows.stream().flatMap(row -> row.gaps().stream()).toList();
  }

  private List<Gap> gapsOf(int image) {
    return Stream.of(versions.get(image).reference().toString(), "")
        .flatMap(key -> gapsByVersion.getOrDefault(key, List.of()).stream())
        .toList();
  }

  /** Lines that say what was suppressed, which feeds were read, and what no scan examines. */
  public List<String> scope() {
    List<String> lines = new ArrayList<>();
    for (Suppression reason : Suppression.values()) {
      long number = suppressed(reason).count();
      if (number > 0) {
        lines.add("suppressed: " + count(number, "finding") + " by " + option(reason));
      }
    }
    for (Feed feed : feeds) {
      lines.add(
          "feed: "
              + feed.name()
              + ", "
              + count(feed.records(), "record")
              + (feed.newest() == null ? ", undated" : ", newest " + feed.newest()));
    }
    notes.forEach(note -> lines.add("note: " + note));
    return lines;
  }

  private Stream<Finding> suppressed(Suppression reason) {
    return all.stream().filter(each -> each.suppressed.containsKey(reason));
  }

  private static String option(Suppression reason) {
    return switch (reason) {
      case VEX -> "--vex";
      case IGNORE_FILE -> "--ignorefile";
      case UNFIXED -> "--ignore-unfixed";
      case SEVERITY -> "--severity";
    };
  }

  public List<String> warnings() {
    List<String> lines = new ArrayList<>(warnings);
    long unrated =
        suppressed(Suppression.SEVERITY)
            .filter(each -> each.advisory.severity() == Severity.UNKNOWN)
            .count();
    if (unrated > 0) {
      lines.add(
          "--severity suppressed "
              + count(unrated, "finding")
              + " of unknown severity, which may be critical; add UNKNOWN to the list");
    }
    return lines;
  }

  /** Adds each version's counts, and the findings of those that are or may become the default. */
  public void addTo(ScanSummary summary) {
    for (int i = 0; i < versions.size(); i++) {
      VersionSummary version = versions.get(i);
      summary.add(version.reference(), counts(i));
      if (version.isDefault() || version.status().state().wasNeverReleased()) {
        summary.add(outcome(i));
        summary.addGaps(version.reference(), gapsOf(i));
      }
    }
  }

  /** Includes what a filter has left out, unless the user has made an exception for it by name. */
  VersionStatus.Scan counts(int image) {
    boolean isComplete =
        gapsOf(image).stream().allMatch(gap -> gap.kind() == GapKind.END_OF_LIFE && gap.accepted());
    int findings = 0;
    Map<Severity, Integer> fixable = new EnumMap<>(Severity.class);
    for (Finding each : all) {
      if (each.images.get(image)
          || each.isSuppressedBy(Suppression.UNFIXED, image)
          || each.isSuppressedBy(Suppression.SEVERITY, image)) {
        findings++;
        fixable.merge(each.advisory.severity(), each.isFixable() ? 1 : 0, Integer::sum);
      }
    }
    var bySeverity =
        new VersionStatus.Fixable(
            fixable.getOrDefault(Severity.CRITICAL, 0),
            fixable.getOrDefault(Severity.HIGH, 0),
            fixable.getOrDefault(Severity.MEDIUM, 0),
            fixable.getOrDefault(Severity.LOW, 0),
            fixable.getOrDefault(Severity.UNKNOWN, 0));
    return new VersionStatus.Scan(isComplete, findings, bySeverity, null);
  }

  /** A release's end does not keep a scan from showing that a finding is gone. */
  ScanOutcome outcome(int image) {
    boolean isComplete = gapsOf(image).stream().allMatch(gap -> gap.kind() == GapKind.END_OF_LIFE);
    List<Finding> own = new ArrayList<>();
    List<Integer> suppressed = new ArrayList<>();
    for (Finding each : all) {
      if (each.images.get(image)) {
        own.add(each);
      } else if (each.isSuppressedIn(image)) {
        suppressed.add(each.mark);
      }
    }
    return new ScanOutcome(
        versions.get(image).reference(),
        isComplete,
        own.size(),
        own.stream().map(Finding::example).distinct().limit(ScanOutcome.MAX_EXAMPLES).toList(),
        Stream.concat(Stream.of(ScanOutcome.GRADED), own.stream().map(each -> each.mark)).toList(),
        suppressed);
  }
}
