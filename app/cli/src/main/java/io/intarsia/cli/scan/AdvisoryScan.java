package io.intarsia.cli.scan;

import io.intarsia.command.terminal.Shortening;
import io.intarsia.command.terminal.VersionNumbers;
import io.intarsia.library.Library;
import io.intarsia.library.coverage.Unexamined;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.packages.InstalledPackage;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.packages.advisory.AdvisoryFiles;
import io.intarsia.packages.advisory.Findings;
import io.intarsia.packages.filter.Component;
import io.intarsia.packages.filter.FindingFilter;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Compares versions and their bases with advisories. Serves one scan. */
public final class AdvisoryScan {
  private final Library library;
  private final Findings matcher;
  private final Advisories advisories;
  private final Shortening shortening;
  private final LocalDate today = LocalDate.now(ZoneOffset.UTC);
  private final Map<ImageReference, InstalledSoftware> software = new HashMap<>();
  private final Map<InstalledPackage, InstalledPackage> distinctPackages = new HashMap<>();
  private final Map<Ancestors.Base, BaseFindings> baseFindings = new HashMap<>();
  private final Map<String, Gap> gaps = new LinkedHashMap<>();
  private final Map<String, List<ImageReference>> notes = new LinkedHashMap<>();
  private final Map<String, List<ImageReference>> warnings = new LinkedHashMap<>();

  public AdvisoryScan(Library library, Advisories advisories, Shortening shortening) {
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

  /** The feeds that are stale or missing for a version that was scanned. */
  List<String> feedProblems(VersionSummary version) {
    InstalledSoftware installed = softwareOf(version);
    List<String> problems = new ArrayList<>(matcher.staleFeeds(installed, today));
    for (String feed : matcher.missingFeeds(installed)) {
      problems.add("the " + feed + " feed is missing; add it to --advisories");
    }
    return problems;
  }

  private AdvisoryReport report(
      List<VersionSummary> versions,
      List<List<Ancestors.Base>> bases,
      List<Unexamined> unexamined,
      FindingFilter filter)
      throws IOException {
    List<AdvisoryFiles.Unread> unread =
        advisories.read(versions.stream().map(this::softwareOf).toList());
    unexamined.forEach(part -> gap(part.message()).images().add(part.version()));
    FindingTable table = new FindingTable(filter);
    for (int i = 0; i < versions.size(); i++) {
      compare(i, versions.get(i), bases.get(i), table, filter);
    }
    List<Gap> allGaps = new ArrayList<>(gaps.values());
    unread.forEach(file -> allGaps.add(new Gap(file.name(), file.reason(), false)));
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
    ImageReference reference = version.reference();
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
    for (String reason : result.withoutFeed()) {
      gaps.computeIfAbsent(reason, _ -> new Gap("", reason, true));
      addWarning(version, "not checked: " + reason);
    }
    result.gaps().forEach(reason -> gap(reason).images().add(reference));
    matcher.staleFeeds(installed, today).forEach(reason -> gap(reason).images().add(reference));
    result.unchecked().forEach(each -> gap(each.reason()).add(each.software()));
    result.notes().forEach(note -> addNote(version, note));
    result.warnings().forEach(warning -> addWarning(version, warning));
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

  private Gap gap(String reason) {
    return gaps.computeIfAbsent(reason, _ -> new Gap("", reason, false));
  }

  private void addNote(VersionSummary version, String text) {
    notes.computeIfAbsent(text, _ -> new ArrayList<>()).add(version.reference());
  }

  private void addWarning(VersionSummary version, String text) {
    warnings.computeIfAbsent(text, _ -> new ArrayList<>()).add(version.reference());
  }
}
