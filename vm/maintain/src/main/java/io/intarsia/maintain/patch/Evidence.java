package io.intarsia.maintain.patch;

import io.intarsia.catalog.VersionStatus.PatchStep;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.attempt.EvidenceLog;
import io.intarsia.library.attempt.PatchEvidence;
import io.intarsia.library.attempt.PatchEvidence.ChangedPackage;
import io.intarsia.library.attempt.PatchEvidence.KnownAdvisory;
import io.intarsia.library.compare.Comparison;
import io.intarsia.library.compare.PackageComparison;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.maintain.agent.ProgramLog;
import io.intarsia.maintain.rebase.changes.ScriptChanges;
import io.intarsia.maintain.scan.VersionScan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the evidence of one attempt. */
final class Evidence {
  /** A package's new configuration file, which it has put beside the one that the user changed. */
  private static final String NEW_DEFAULT = "(?s).*\\.(dpkg-dist|ucf-dist|rpmnew)";

  private final BoundedLog output = new BoundedLog();
  private @Nullable VersionScan before;
  private @Nullable VersionScan after;
  private PatchOperations.@Nullable Booted booted;

  ProgramLog log() {
    return output;
  }

  void scannedDefault(VersionScan scan) {
    before = scan;
  }

  void scannedNew(VersionScan scan) {
    after = scan;
  }

  void booted(PatchOperations.Booted result) {
    booted = result;
  }

  boolean hasBooted() {
    return booted != null;
  }

  boolean hasOutput() {
    return !output.toEvidence().text().isBlank();
  }

  /**
   * @param to the version to compare with the default version, or null
   */
  PatchEvidence collect(LibraryServices library, ImageReference from, @Nullable ImageReference to) {
    List<String> notes = new ArrayList<>();
    List<ChangedPackage> packages = List.of();
    List<String> newDefaults = List.of();
    List<String> scriptChanges = List.of();
    try {
      if (to != null) {
        packages = changedPackages(library, from, to);
        newDefaults = newDefaults(library.compare(from, to));
        scriptChanges = scriptChanges(library, from, to);
      }
    } catch (IOException e) {
      notes.add("the versions could not be compared: " + e.getMessage()); // the logs matter most
    }
    VersionScan last = after == null && to == null ? before : after;
    if (last == null) {
      notes.add("the result was not scanned");
    } else {
      last.gaps().forEach(gap -> notes.add("the scan is incomplete: " + gap.reason()));
    }
    return new PatchEvidence(
        packages,
        fixed(),
        last == null ? List.of() : advisories(last).toList(),
        newDefaults,
        scriptChanges,
        notes,
        output.toEvidence(),
        EvidenceLog.of(booted == null ? "" : booted.testOutput()),
        EvidenceLog.of(booted == null ? "" : booted.console()));
  }

  /** A scan with a new gap cannot show that anything was fixed. */
  private List<KnownAdvisory> fixed() {
    if (before == null || after == null || after.gaps().size() > before.gaps().size()) {
      return List.of();
    }
    Set<String> remaining = advisories(after).map(Evidence::key).collect(Collectors.toSet());
    return advisories(before).filter(each -> !remaining.contains(key(each))).toList();
  }

  private static String key(KnownAdvisory advisory) {
    return advisory.id() + " " + advisory.source();
  }

  private static Stream<KnownAdvisory> advisories(VersionScan scan) {
    return scan.findings().stream()
        .map(each ->
            new KnownAdvisory(
                each.advisory(),
                each.source(),
                each.severity().name().toLowerCase(Locale.ROOT),
                each.isFixable()))
        .distinct();
  }

  static List<ChangedPackage> changedPackages(
      LibraryServices library, ImageReference from, ImageReference to) throws IOException {
    var changes =
        PackageComparison.of(library.software(from).packages(), library.software(to).packages());
    List<ChangedPackage> all = new ArrayList<>();
    changes.added().forEach(each -> all.add(new ChangedPackage(each.name(), null, each.version())));
    changes
        .removed()
        .forEach(each -> all.add(new ChangedPackage(each.name(), each.version(), null)));
    Stream.concat(changes.upgraded().stream(), changes.downgraded().stream())
        .map(each ->
            new ChangedPackage(each.to().name(), each.from().version(), each.to().version()))
        .forEach(all::add);
    all.sort(Comparator.comparing(ChangedPackage::name));
    return all;
  }

  /** Those of the rebase and the update that led to a version, but not those of {@code --run}. */
  private static List<String> scriptChanges(
      LibraryServices library, ImageReference from, ImageReference to) throws IOException {
    Set<String> paths = new TreeSet<>();
    ImageReference version = to;
    while (version.name().equals(from.name()) && !version.equals(from)) {
      VersionSummary summary = library.show(version).summary();
      String derivedFrom = summary.derivedFrom();
      if (derivedFrom == null) {
        break;
      }
      ImageReference parent = ImageReference.parse(derivedFrom);
      if (ImageHistory.isStep(summary, PatchStep.Kind.REBASE)) {
        paths.addAll(ScriptChanges.between(library, from, version, parent));
      }
      if (!ImageHistory.isStep(summary, PatchStep.Kind.UPGRADE)) {
        break;
      }
      if (!changedPackages(library, parent, version).isEmpty()) {
        paths.addAll(ScriptChanges.between(library, parent, version, null));
      }
      version = parent;
    }
    return List.copyOf(paths);
  }

  private static List<String> newDefaults(Comparison changes) {
    Stream<byte[]> rewritten =
        changes.modified().stream()
            .filter(each -> each.changed().contains("content"))
            .map(Comparison.Modified::path);
    return Stream.concat(changes.added().stream(), rewritten)
        .map(path -> new String(path, StandardCharsets.UTF_8))
        .filter(path -> path.matches(NEW_DEFAULT))
        .sorted()
        .toList();
  }
}
