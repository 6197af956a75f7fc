package io.intarsia.cli.scan;

import io.intarsia.catalog.AcceptedGaps;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.command.terminal.Shortening;
import io.intarsia.command.terminal.VersionNumbers;
import io.intarsia.library.Library;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.OperatingSystem;
import io.intarsia.packages.advisory.AdvisoryFiles;
import io.intarsia.packages.advisory.Findings;
import io.intarsia.packages.filter.Component;
import io.intarsia.packages.filter.FindingFilter;
import io.intarsia.packages.filter.IgnoreFile;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Compares versions and their bases with advisories. Serves one scan. */
public final class AdvisoryScan {
  private final Library library;
  private final Findings matcher;
  private final Advisories advisories;
  private final Shortening shortening;
  private final AcceptedGaps accepted;
  private final LocalDate today = LocalDate.now(ZoneOffset.UTC);
  private final Map<ImageReference, InstalledSoftware> software = new HashMap<>();
  private final Map<InstalledPackage, InstalledPackage> distinctPackages = new HashMap<>();
  private final Map<Ancestors.Base, BaseFindings> baseFindings = new HashMap<>();
  private final Map<String, GapRow> rows = new LinkedHashMap<>();
  private final Map<String, List<ImageReference>> notes = new LinkedHashMap<>();
  private final Map<String, List<ImageReference>> warnings = new LinkedHashMap<>();

  public AdvisoryScan(
      Library library, Advisories advisories, AcceptedGaps accepted, Shortening shortening) {
    this.accepted = accepted;
    this.library = library;
    this.advisories = advisories;
    this.shortening = shortening;
    this.matcher = advisories.matcher;
  }

  public AdvisoryReport run(
      List<VersionSummary> versions, List<Unexamined> unexamined, FindingFilter filter)
      throws IOException {
    Ancestors ancestors = new Ancestors(library);
    List<List<Ancestors.Base>> bases = new ArrayList<>();
    for (VersionSummary each : versions) {
      load(each.reference());
      bases.add(loadBases(each, ancestors));
    }
    return report(versions, bases, unexamined, filter);
  }

  AdvisoryReport runWithoutBases(
      VersionSummary version, List<Unexamined> unexamined, FindingFilter filter)
      throws IOException {
    load(version.reference());
    return report(List.of(version), List.of(List.of()), unexamined, filter);
  }

  /** The feeds that are missing for a version that was scanned. */
  List<Gap> missingFeeds(VersionSummary version) {
    return accepted.mark(
        matcher.missingFeeds(softwareOf(version)).stream()
            .map(feed ->
                gap(
                    GapKind.FEED,
                    version,
                    feed,
                    "the " + feed + " feed is missing; add it to --advisories"))
            .toList());
  }

  private AdvisoryReport report(
      List<VersionSummary> versions,
      List<List<Ancestors.Base>> bases,
      List<Unexamined> unexamined,
      FindingFilter filter)
      throws IOException {
    List<AdvisoryFiles.Unread> unread =
        advisories.read(versions.stream().map(this::softwareOf).toList());
    unexamined.forEach(part -> add(part.gap()));
    FindingTable table = new FindingTable(filter);
    for (int i = 0; i < versions.size(); i++) {
      compare(i, versions.get(i), bases.get(i), table, filter);
    }
    List<GapRow> allGaps = new ArrayList<>(rows.values());
    for (AdvisoryFiles.Unread file : unread) {
      GapRow row = new GapRow(file.name(), file.reason());
      Gap gap = Gap.of(GapKind.FEED, "", null, file.name(), file.name() + ": " + file.reason());
      row.gaps().addAll(accepted.mark(List.of(gap)));
      allGaps.add(row);
    }
    List<String> allWarnings = new ArrayList<>(matcher.warnings());
    allWarnings.addAll(lines(warnings));
    allWarnings.addAll(filter.warnings());
    return new AdvisoryReport(
        versions, table.sorted(), allGaps, matcher.feeds(), lines(notes), allWarnings);
  }

  private List<String> lines(Map<String, List<ImageReference>> messages) {
    return messages.entrySet().stream()
        .map(each ->
            shortening.line("", VersionNumbers.byImage(each.getValue()), ": " + each.getKey()))
        .toList();
  }

  /** Versions share equal packages, so that memory grows with their differences. */
  private void load(ImageReference version) throws IOException {
    if (!software.containsKey(version)) {
      InstalledSoftware read = library.software(version);
      InstalledSoftware shared =
          read.withPackages(
              read.packages().stream()
                  .map(each -> distinctPackages.computeIfAbsent(each, _ -> each))
                  .toList());
      software.put(version, shared);
      matcher.ask(shared);
    }
  }

  /** A base that cannot be read does not fail the scan of a derived image. */
  private List<Ancestors.Base> loadBases(VersionSummary version, Ancestors ancestors) {
    List<Ancestors.Base> loaded = new ArrayList<>();
    try {
      for (Ancestors.Base base : ancestors.of(version)) {
        if (base.isRemoved()) {
          addNote(version, "not compared with the base " + base.version() + ", which was removed");
          break;
        }
        load(base.version());
        if (base.update() != null) {
          load(base.update());
        }
        loaded.add(base);
      }
    } catch (IOException e) {
      addWarning(version, "not compared with its base: " + e.getMessage());
    }
    return loaded;
  }

  private InstalledSoftware softwareOf(VersionSummary version) {
    return Objects.requireNonNull(software.get(version.reference()));
  }

  private void compare(
      int index,
      VersionSummary version,
      List<Ancestors.Base> bases,
      FindingTable table,
      FindingFilter filter) {
    InstalledSoftware installed = softwareOf(version);
    Findings.Result result = matcher.of(installed, filter.ignored()::hasPath);
    List<BaseFindings> inherited =
        bases.stream().map(base -> baseFindings.computeIfAbsent(base, this::findingsOf)).toList();
    result
        .vulnerable()
        .forEach((each, found) -> {
          Component component = new Component(version.image(), version.version(), installed, each);
          table.add(index, component, found, inherited, installed.isNonDefaultKernel(each));
        });
    for (String reason : Stream.concat(result.gaps().stream(), result.ended().stream()).toList()) {
      add(gapOf(version, result, reason, filter.ignored()));
    }
    matcher
        .staleFeeds(installed, today)
        .forEach((feed, reason) -> add(gap(GapKind.FEED, version, feed, reason)));
    result.unchecked().forEach(each -> row(each.reason()).add(each.software()));
    result.notes().forEach(note -> addNote(version, note));
  }

  /** A line of the ignore file accepts what concerns a whole system. */
  private Gap gapOf(
      VersionSummary version, Findings.Result result, String reason, IgnoreFile ignored) {
    String name = result.names().get(reason);
    if (name == null) {
      return gap(GapKind.PACKAGE_DATABASE, version, GapKind.PACKAGE_DATABASE.word(), reason);
    }
    OperatingSystem system = softwareOf(version).system();
    GapKind kind = GapKind.UNCHECKED_PACKAGES;
    if (result.ended().contains(reason)) {
      kind = GapKind.END_OF_LIFE;
    } else if (result.withoutFeed().contains(reason)) {
      kind = GapKind.NO_FEED;
    } else if (system != null && name.equals(system.releaseName())) {
      kind = GapKind.PACKAGE_DATABASE;
    } else {
      return gap(kind, version, name, reason);
    }
    Gap gap = gap(kind, version, name, reason).acceptedBy("the line " + name + " in --ignorefile");
    return ignored.hasSystem(name) ? gap.asAccepted() : gap;
  }

  private BaseFindings findingsOf(Ancestors.Base base) {
    InstalledSoftware old = Objects.requireNonNull(software.get(base.version()));
    InstalledSoftware update = software.get(base.update());
    // Packages that could not be read must not pass for fixed ones.
    Findings.Result updated =
        update != null
                && old.notes().containsAll(update.notes())
                && update.packages().stream().anyMatch(Finding::isSystemPackage)
            ? matcher.of(update)
            : null;
    return new BaseFindings(base, matcher.of(old), updated);
  }

  private static Gap gap(GapKind kind, VersionSummary version, String name, String reason) {
    return Gap.of(kind, version.image(), version.version(), name, reason);
  }

  private void add(Gap gap) {
    row(gap.reason()).gaps().addAll(accepted.mark(List.of(gap)));
  }

  private GapRow row(String reason) {
    return rows.computeIfAbsent(reason, _ -> new GapRow("", reason));
  }

  private void addNote(VersionSummary version, String text) {
    notes.computeIfAbsent(text, _ -> new ArrayList<>()).add(version.reference());
  }

  private void addWarning(VersionSummary version, String text) {
    warnings.computeIfAbsent(text, _ -> new ArrayList<>()).add(version.reference());
  }
}
