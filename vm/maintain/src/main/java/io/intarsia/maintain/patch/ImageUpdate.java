package io.intarsia.maintain.patch;

import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.catalog.VersionStatus.PatchStep;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.status.ReleaseService;
import io.intarsia.library.status.ShortList;
import io.intarsia.maintain.patch.PatchOutcome.Result;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Updates, tests and releases one image. Each step stores its inputs with its version, so a later
 * run takes up the work where this one has stopped.
 */
final class ImageUpdate {
  private final Gate gate;
  private final LibraryServices library;
  private final PatchOperations operations;
  private final PatchOptions options;
  private final VersionSummary current;
  private final @Nullable ImageReference newBase;
  private Attempts attempts;

  /**
   * @param newBase the version to rebase onto, or null
   */
  ImageUpdate(Gate gate, VersionSummary current, @Nullable ImageReference newBase)
      throws IOException {
    this.gate = gate;
    this.library = gate.library();
    this.operations = gate.operations();
    this.options = gate.options();
    this.current = current;
    this.newBase = newBase;
    this.attempts = new Attempts(gate, current);
  }

  Verdict run() throws IOException {
    ImageReference source = newBase != null || !options.refreshes() ? newBase : newDownload();
    attempts
        .usersCandidate()
        .ifPresent(candidate ->
            gate.notes()
                .accept(
                    "updates start from %s, and will lack the changes in the candidate %s; release that with 'intarsia default', or remove it"
                        .formatted(current.reference(), candidate.reference())));
    if (source == null) {
      return upgrade(current, null);
    }
    Optional<VersionSummary> earlier = attempts.rebase(source).filter(_ -> !options.retries());
    ImageReference oldDownload = newBase == null ? downloadBelowOwnChanges() : null;
    if (newBase == null && oldDownload == null) {
      return upgrade(summary(source), source);
    }
    if (earlier.isEmpty() && options.isDryRun()) {
      return Verdict.without(Result.PENDING, "it would be rebased onto " + source);
    }
    VersionSummary rebased = earlier.isPresent() ? earlier.get() : rebase(oldDownload, source);
    return rebased.status().conflicts() == null
        ? upgrade(rebased, source)
        : Verdict.refused(rebased);
  }

  /** The latest download, if the default version is not built on it yet. */
  private @Nullable ImageReference newDownload() throws IOException {
    VersionSummary last = lastDownload();
    if (last != null && options.isDryRun()) {
      gate.notes().accept("a dry run does not check the upstream of '" + current.image() + "'");
    } else if (last != null) {
      library.releases().holdDefault(current.image());
      operations.refresh(current.image());
      last = lastDownload();
      attempts = new Attempts(gate, current);
    }
    if (last == null
        || (last.version() <= current.version() && last.status().state() == ReleaseState.RELEASED)
        || attempts.contains(current, last.reference())) {
      return null;
    }
    if (attempts.wasWithdrawn(last.reference()) && !options.retries()) {
      gate.notes()
          .accept(
              "the download "
                  + last.reference()
                  + " was withdrawn, so it is ignored until the upstream changes");
      return null;
    }
    return last.reference();
  }

  /** Also marks it, so that retention spares it. */
  private @Nullable VersionSummary lastDownload() throws IOException {
    ImageReference reference = operations.lastDownload(current.image());
    VersionSummary last = reference == null ? null : summary(reference);
    return last == null || options.isDryRun() || Attempts.isStep(last, PatchStep.Kind.DOWNLOAD)
        ? last
        : record(last.reference(), step(PatchStep.Kind.DOWNLOAD, List.of()));
  }

  /** The download that the user has changed; null if a new one can simply replace the default. */
  private @Nullable ImageReference downloadBelowOwnChanges() throws IOException {
    boolean hasOwnChanges = false;
    for (VersionSummary each : attempts.lineage(current)) {
      if (each.removed() == null && operations.isDownload(each.reference())) {
        return hasOwnChanges ? each.reference() : null;
      }
      if (Attempts.isStep(each, PatchStep.Kind.DOWNLOAD) && !hasOwnChanges) {
        return null;
      }
      hasOwnChanges |= !Attempts.isStep(each, PatchStep.Kind.UPGRADE);
    }
    throw new LibraryException(
        "the changes in %s cannot be carried over to the new download, because it is not derived from a download that still exists; repeat them there with 'intarsia edit'"
            .formatted(current.reference()));
  }

  private VersionSummary rebase(@Nullable ImageReference oldBase, ImageReference source)
      throws IOException {
    library.releases().holdDefault(current.image());
    PatchOperations.Rebased rebased = operations.rebase(current.reference(), oldBase, source);
    VersionStatus status = step(PatchStep.Kind.REBASE, List.of());
    List<String> conflicts = rebased.conflicts();
    if (!conflicts.isEmpty()) {
      String reason = "it conflicts with its new base in " + ShortList.of(conflicts);
      status =
          status
              .with(
                  VersionStatus.of(new VersionStatus.Conflicts(conflicts.size(), conflicts, null)))
              .with(VersionStatus.of(ReleaseState.REJECTED, reason));
    }
    return record(rebased.version(), status);
  }

  private Verdict upgrade(VersionSummary version, @Nullable ImageReference source)
      throws IOException {
    Optional<String> unsupported = operations.unsupported(version.reference());
    if (unsupported.isPresent()) {
      Verdict verdict = withoutUpgrade(version, source);
      return verdict.result().isCurrent()
          ? new Verdict(
              Result.UNSUPPORTED,
              verdict.version(),
              "its packages cannot be updated: " + unsupported.get())
          : verdict;
    }
    PatchOperations.Upgraded upgraded =
        operations.upgrade(version.reference(), changes -> proceeds(version, source, changes));
    List<String> changes = upgraded.changes();
    if (upgraded.version() != null) {
      return testAndRelease(record(upgraded.version(), step(PatchStep.Kind.UPGRADE, changes)));
    }
    if (changes.isEmpty()) {
      return withoutUpgrade(version, source);
    }
    Optional<VersionSummary> refused = refused(version, source, changes);
    if (refused.isPresent()) {
      return Verdict.refused(refused.get());
    }
    return options.isDryRun()
        ? Verdict.without(
            Result.PENDING,
            changes.size()
                + (changes.size() == 1 ? " package" : " packages")
                + " would change: "
                + ShortList.of(changes))
        : testAndRelease(
            attempts
                .upgrade(version, changes)
                .orElseThrow(
                    () -> new LibraryException("the package manager did not install the updates")));
  }

  private boolean proceeds(
      VersionSummary version, @Nullable ImageReference source, List<String> changes)
      throws IOException {
    if (options.isDryRun()
        || refused(version, source, changes).isPresent()
        || attempts.upgrade(version, changes).isPresent()) {
      return false;
    }
    library.releases().holdDefault(current.image());
    return true;
  }

  private Verdict withoutUpgrade(VersionSummary version, @Nullable ImageReference source)
      throws IOException {
    if (source == null) {
      return Verdict.without(Result.CURRENT, null);
    }
    ReleaseState state = version.status().state();
    boolean isRefused =
        (state == ReleaseState.REJECTED || state == ReleaseState.WITHDRAWN) && !options.retries();
    Optional<VersionSummary> refused =
        isRefused ? Optional.of(version) : refused(version, source, List.of());
    if (refused.isPresent()) {
      return Verdict.refused(refused.get());
    }
    return options.isDryRun()
        ? Verdict.without(Result.PENDING, version.reference() + " would be tested and released")
        : testAndRelease(version);
  }

  private Optional<VersionSummary> refused(
      VersionSummary version, @Nullable ImageReference source, List<String> changes)
      throws IOException {
    return options.retries() ? Optional.empty() : attempts.refused(version, source, changes);
  }

  private Verdict testAndRelease(VersionSummary version) throws IOException {
    ImageReference reference = version.reference();
    String objection = gate.objection(version, current);
    if (objection != null) {
      return new Verdict(
          Result.REJECTED,
          record(reference, VersionStatus.of(ReleaseState.REJECTED, objection)),
          reference + " was rejected, because " + objection);
    }
    if (options.keepsDefault()) {
      return new Verdict(
          Result.CANDIDATE,
          summary(reference),
          "to release the candidate, run 'intarsia default " + reference + "'");
    }
    ReleaseState expected = options.retries() ? version.status().state() : ReleaseState.CANDIDATE;
    String obstacle =
        library
            .releases()
            .release(
                new ReleaseService.Release(reference, expected, current.version(), newBase, false));
    return obstacle == null
        ? new Verdict(Result.RELEASED, summary(reference), null)
        : new Verdict(
            Result.FAILED,
            summary(reference),
            reference + " was not released, because " + obstacle);
  }

  private VersionStatus step(PatchStep.Kind kind, List<String> changes) {
    return VersionStatus.of(new PatchStep(kind, current.version(), Attempts.hashes(changes), ""));
  }

  private VersionSummary record(ImageReference version, VersionStatus change) throws IOException {
    library.releases().record(version, change);
    return summary(version);
  }

  private VersionSummary summary(ImageReference version) throws IOException {
    return library.show(version).summary();
  }
}
