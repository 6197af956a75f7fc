package io.intarsia.maintain.patch;

import io.intarsia.boot.probe.FailedServices;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.GapKind;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.catalog.VersionStatus.Boot;
import io.intarsia.catalog.VersionStatus.PatchStep;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.scan.ScanFindings;
import io.intarsia.library.status.ShortList;
import io.intarsia.maintain.scan.ScanSummary;
import io.intarsia.maintain.scan.VersionScan;
import io.intarsia.packages.advisory.Severity;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Scans and boots a new version, and records the results.
 *
 * @param scanGaps collects those of all scans, by version; thread-safe
 */
record Gate(
    LibraryServices library,
    PatchOperations operations,
    PatchOptions options,
    Consumer<String> notes,
    Map<ImageReference, List<Gap>> scanGaps) {
  /** The gate of an image, with its saved options below those of the run. */
  Gate of(String image) throws IOException {
    PatchOptions own = options.over(library.releases().options(image));
    return new Gate(library, operations, own, notes, scanGaps);
  }

  /** Scans a version without recording the result. */
  VersionScan scan(ImageReference version) throws IOException {
    VersionScan result = operations.scan(version, options.filter(version.name()));
    scanGaps.put(version, result.gaps());
    return result;
  }

  /**
   * Returns why the version must be rejected, or null if it may replace the current one. Throws if
   * the host or a feed keeps it from deciding; the version then stays a candidate for the next run.
   */
  @Nullable String objection(VersionSummary version, VersionSummary current, Evidence evidence)
      throws IOException {
    VersionStatus.Conflicts conflicts = version.status().conflicts();
    if (conflicts != null) {
      return "its packages have undone the changes to "
          + ShortList.of(conflicts.paths(), conflicts.count());
    }
    String objection = scanAndRecord(version.reference(), current.reference(), evidence);
    PatchStep step = Objects.requireNonNull(version.status().patchStep());
    String tests =
        Attempt.digest(
            Objects.requireNonNullElse(options.test(), "")
                + Objects.toString(options.firmware(), ""));
    Boot boot = version.status().boot();
    boolean hasPassed =
        step.passed().equals(tests) && boot != null && boot.result() == Boot.Result.PASSED;
    if (objection != null || !options.boots() || (hasPassed && !options.retries())) {
      return objection;
    }
    objection = boot(version, current, evidence);
    if (objection == null) {
      library.releases().record(version.reference(), VersionStatus.of(step.withPassed(tests)));
    }
    return objection;
  }

  private @Nullable String scanAndRecord(
      ImageReference version, ImageReference current, Evidence evidence) throws IOException {
    VersionScan result = scan(version);
    evidence.scannedNew(result);
    ScanSummary summary = new ScanSummary();
    summary.add(result);
    summary.report(library, "", notes);
    Severity limit = options.rejectedSeverity();
    if (limit == null) {
      return null;
    }
    List<String> found =
        result.findings().stream()
            .filter(each -> each.isFixable() && each.severity().compareTo(limit) >= 0)
            .map(VersionScan.Vulnerability::description)
            .distinct()
            .toList();
    if (!found.isEmpty()) {
      return "it has fixable findings: " + ShortList.of(found.subList(0, 1), found.size());
    }
    if (!result.feedProblems().isEmpty()) {
      throw new LibraryException(
          "%s was not released, because %s (%s)"
              .formatted(version, result.feedProblems().getFirst(), ScanFindings.FEED_REMEDY));
    }
    List<String> gaps =
        result.gaps().stream()
            .filter(gap -> !gap.accepted())
            .filter(gap -> gap.kind() != GapKind.NO_FEED && gap.kind() != GapKind.END_OF_LIFE)
            .map(Gap::reason)
            .toList();
    if (gaps.isEmpty()) {
      return null;
    }
    // Rejecting it for a gap that the release has too would keep that release forever.
    List<String> known =
        scan(current).gaps().stream()
            .map(gap -> gap.reason().replace(current.toString(), version.toString()))
            .toList();
    return gaps.stream()
        .filter(gap -> !known.contains(gap))
        .findFirst()
        .map(gap -> "its scan is incomplete: " + gap)
        .orElse(null);
  }

  private @Nullable String boot(VersionSummary version, VersionSummary current, Evidence evidence)
      throws IOException {
    PatchOperations.Booted booted =
        operations.boot(
            current.reference(), version.reference(), options.test(), options.firmware());
    evidence.booted(booted);
    String objection = judge(booted.boot(), version, current);
    if (objection != null) {
      requireSoundHost(booted, version);
    }
    library.releases().record(version.reference(), VersionStatus.of(booted.boot()));
    return objection;
  }

  private @Nullable String judge(Boot boot, VersionSummary version, VersionSummary current)
      throws IOException {
    if (boot.result() != Boot.Result.PASSED) {
      return "its boot test "
          + (boot.result() == Boot.Result.FAILED ? "failed: " : "was inconclusive: ")
          + boot.reason();
    }
    Boot before = current.status().boot();
    if (before != null && before.knowsServices() && !boot.knowsServices()) {
      return "unlike " + current.reference() + ", it did not report the state of its services";
    }
    if (!boot.knowsServices()) {
      notes.accept(
          version.reference()
              + " did not report the state of its services, so only failures on its console count;"
              + " a full check needs the QEMU guest agent, or DHCP and an SSH server");
    }
    if (current.status().patchStep() == null) {
      before = null; // whoever added the release could have recorded any failure
    }
    if (newFailures(boot, before).isEmpty()) {
      return null;
    }
    if (before == null || !before.knowsServices()) {
      PatchOperations.Booted release =
          operations.boot(null, current.reference(), null, options.firmware());
      requireSoundHost(release, version);
      before = release.boot();
      library.releases().record(current.reference(), VersionStatus.of(before));
    }
    List<String> failed = newFailures(boot, before);
    return failed.isEmpty()
        ? null
        : "%s failed to start, unlike in %s".formatted(ShortList.of(failed), current.reference());
  }

  private static List<String> newFailures(Boot boot, @Nullable Boot before) {
    return new FailedServices(boot.failedServices(), boot.knowsServices())
        .newSince(before == null ? List.of() : before.failedServices());
  }

  private static void requireSoundHost(PatchOperations.Booted booted, VersionSummary version)
      throws LibraryException {
    if (booted.hostFault() != null) {
      throw new LibraryException(
          version.reference() + " could not be tested: " + booted.hostFault());
    }
  }
}
