package io.intarsia.maintain.patch;

import io.intarsia.catalog.Gap;
import io.intarsia.catalog.Omission;
import io.intarsia.catalog.PatchAttempt.Result;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.catalog.VersionStatus.PatchStep;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.status.ReleaseService;
import io.intarsia.library.status.ShortList;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Updates, tests and releases one image. Each version is stored with the inputs that it was made
 * from, so a later run takes up the work where this one has stopped.
 */
final class ImageUpdate {
  private final Gate gate;
  private final LibraryServices library;
  private final PatchOperations operations;
  private final PatchOptions options;
  private final Attempt attempt;
  private final Rollbacks rollbacks;
  private final VersionSummary current;
  private final @Nullable ImageReference newBase;
  private ImageHistory history;
  private @Nullable ImageReference followed;
  private List<String> planned = List.of();
  private List<Gap> rebaseGaps = List.of();

  /**
   * @param rollbacks those of the image's ancestors
   * @param newBase the version to rebase onto, or null
   */
  ImageUpdate(
      Gate gate,
      Attempt attempt,
      Rollbacks rollbacks,
      VersionSummary current,
      @Nullable ImageReference newBase)
      throws IOException {
    this.gate = gate;
    this.library = gate.library();
    this.operations = gate.operations();
    this.options = gate.options();
    this.attempt = attempt;
    this.rollbacks = rollbacks;
    this.current = current;
    this.newBase = newBase;
    this.history = new ImageHistory(library, current);
  }

  Verdict run() throws IOException {
    if (!options.retries()) {
      rollbacks.add(history);
    }
    ImageReference source = newBase != null || !options.refreshes() ? newBase : newDownload();
    attempt
        .usersCandidate()
        .ifPresent(candidate ->
            gate.notes()
                .accept(
                    "updates start from %s, and will lack the changes in the candidate %s; release that with 'intarsia default', or remove it"
                        .formatted(current.reference(), candidate.reference())));
    Verdict verdict = source == null ? null : follow(source);
    if (verdict == null) {
      followed = null;
      rebaseGaps = List.of();
      attempt.follow(null);
      verdict = Objects.requireNonNull(upgrade(current));
    }
    return verdict.omitting(attempt.omissions(), current.image(), options.accepted());
  }

  /** Moves to a new base or download. Returns null if that would undo a rollback. */
  private @Nullable Verdict follow(ImageReference source) throws IOException {
    if (!options.retries() && rollbacks.excludes(history, source)) {
      attempt.omit(withdrawn(List.of(source.toString())));
      return null;
    }
    VersionSummary target = summary(source);
    followed = source;
    attempt.follow(target);
    ImageReference oldDownload = newBase == null ? downloadBelowOwnChanges() : null;
    if (newBase == null && oldDownload == null) {
      return upgrade(target);
    }
    Optional<VersionSummary> earlier =
        history
            .made(attempt::repeats)
            .filter(each -> each.removed() == null || each.status().conflicts() != null)
            .findFirst()
            .filter(_ -> !options.retries());
    if (attempt.isRetryDue()) {
      earlier = Optional.empty(); // --run has rejected it
    }
    if (earlier.isEmpty() && options.isDryRun()) {
      return Verdict.without(Result.PENDING, "it would be rebased onto " + source);
    }
    VersionSummary rebased = earlier.isPresent() ? earlier.get() : rebase(oldDownload, source);
    boolean mayBeSettled = options.run() != null && rebased.removed() == null;
    if (rebased.status().conflicts() == null || mayBeSettled) {
      return upgrade(rebased);
    }
    return earlier.isPresent() ? rejectedEarlier(rebased) : Verdict.rejected(rebased);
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
      history = new ImageHistory(library, current);
    }
    if (last == null
        || (last.version() <= current.version() && last.status().state() == ReleaseState.RELEASED)
        || history.contains(current, last.reference())) {
      return null;
    }
    if (wasWithdrawn(last.reference()) && !options.retries()) {
      gate.notes()
          .accept(
              "the download "
                  + last.reference()
                  + " was withdrawn, so it is ignored until the upstream changes");
      return null;
    }
    return last.reference();
  }

  private boolean wasWithdrawn(ImageReference download) {
    return history.withdrawn().stream().anyMatch(each -> history.contains(each, download));
  }

  /** Also marks it, so that retention spares it. */
  private @Nullable VersionSummary lastDownload() throws IOException {
    ImageReference reference = operations.lastDownload(current.image());
    VersionSummary last = reference == null ? null : summary(reference);
    return last == null || options.isDryRun() || ImageHistory.isStep(last, PatchStep.Kind.DOWNLOAD)
        ? last
        : record(
            last.reference(),
            VersionStatus.of(PatchStep.of(PatchStep.Kind.DOWNLOAD, current.version(), null)));
  }

  /** The download that the user has changed; null if a new one can simply replace the default. */
  private @Nullable ImageReference downloadBelowOwnChanges() throws IOException {
    boolean hasOwnChanges = false;
    for (VersionSummary each : history.lineage(current)) {
      if (each.removed() == null && operations.isDownload(each.reference())) {
        return hasOwnChanges ? each.reference() : null;
      }
      if (ImageHistory.isStep(each, PatchStep.Kind.DOWNLOAD) && !hasOwnChanges) {
        return null;
      }
      hasOwnChanges |= !ImageHistory.isStep(each, PatchStep.Kind.UPGRADE);
    }
    throw new LibraryException(
        "the changes in %s cannot be carried over to the new download, because it is not derived from a download that still exists; repeat them there with 'intarsia edit'"
            .formatted(current.reference()));
  }

  private VersionSummary rebase(@Nullable ImageReference oldBase, ImageReference source)
      throws IOException {
    PatchStep step = attempt.begin(PatchStep.Kind.REBASE);
    PatchOperations.Rebased rebased =
        operations.rebase(current.reference(), oldBase, source, step, attempt.log());
    rebaseGaps = rebased.gaps();
    List<String> conflicts = rebased.conflicts();
    VersionStatus status = VersionStatus.NONE;
    if (!conflicts.isEmpty()) {
      String reason = "it conflicts with its new base in " + ShortList.of(conflicts);
      status = VersionStatus.of(new VersionStatus.Conflicts(conflicts.size(), conflicts, null));
      if (options.run() == null) {
        status = status.with(VersionStatus.of(ReleaseState.REJECTED, reason));
      }
    }
    return accounted(rebased.version(), status);
  }

  /** Notes that the operation which made a version has ended, so that a later run may resume it. */
  private VersionSummary accounted(ImageReference version, VersionStatus more) throws IOException {
    attempt.saveLog();
    VersionSummary made = summary(version);
    PatchStep step = Objects.requireNonNull(made.status().patchStep());
    return record(
        version, more.with(VersionStatus.of(step.accounted(rollbacks.changes(current, made)))));
  }

  /**
   * Updates the default version, or what was made of a source. Returns null if withdrawn packages
   * have come with that source, and no update replaces them.
   */
  private @Nullable Verdict upgrade(VersionSummary version) throws IOException {
    List<String> carried = rollbacks.in(version.reference());
    Optional<String> unsupported = operations.unsupported(version.reference());
    PatchOperations.Upgraded upgraded =
        unsupported.isPresent()
            ? new PatchOperations.Upgraded(List.of(), List.of(), null)
            : operations.upgrade(
                version.reference(),
                options,
                rollbacks::covers,
                changes -> begin(version, carried, changes),
                attempt.log());
    List<String> changes = upgraded.changes();
    plan(changes);
    List<String> remaining = notReplaced(carried, changes);
    if (!remaining.isEmpty()) {
      attempt.omit(withdrawn(remaining));
      return null;
    }
    attempt.omit(upgraded.omissions());
    Set<String> updated = changes.stream().map(Rollbacks::name).collect(Collectors.toSet());
    attempt.omit(
        rebaseGaps.stream()
            .filter(gap -> !updated.contains(gap.name()))
            .map(Omission::of)
            .toList());
    if (upgraded.version() != null) {
      return complete(accounted(upgraded.version(), VersionStatus.NONE));
    }
    if (!changes.stream().allMatch(rollbacks::covers)) {
      return resume(version, changes);
    }
    attempt.omit(withdrawn(changes));
    plan(List.of());
    Verdict verdict = withoutUpgrade(version);
    return unsupported.isPresent() && verdict.result().isUpdated()
        ? new Verdict(
            Result.UNSUPPORTED,
            verdict.version(),
            "its packages cannot be updated: " + unsupported.get())
        : verdict;
  }

  /** The step of the version that will have these changes; empty if none is to be made. */
  private Optional<PatchStep> begin(
      VersionSummary version, List<String> carried, List<String> changes) throws IOException {
    plan(changes);
    return options.isDryRun()
            || !notReplaced(carried, changes).isEmpty()
            || changes.stream().allMatch(rollbacks::covers)
            || rejection().isPresent()
            || candidate(version).isPresent()
        ? Optional.empty()
        : Optional.of(attempt.begin(PatchStep.Kind.UPGRADE));
  }

  private void plan(List<String> changes) {
    planned = changes;
    attempt.plan(changes);
  }

  private static List<String> notReplaced(List<String> packages, List<String> changes) {
    Set<String> replaced = changes.stream().map(Rollbacks::name).collect(Collectors.toSet());
    return packages.stream().filter(each -> !replaced.contains(Rollbacks.name(each))).toList();
  }

  private static List<Omission> withdrawn(List<String> names) {
    return names.stream().map(name -> new Omission(Omission.Cause.WITHDRAWN, name)).toList();
  }

  /** For changes that this run has not made. */
  private Verdict resume(VersionSummary version, List<String> changes) throws IOException {
    Optional<Verdict> rejection = rejection();
    if (rejection.isPresent()) {
      return rejection.get();
    }
    if (options.isDryRun()) {
      String count = changes.size() + (changes.size() == 1 ? " package" : " packages");
      return Verdict.without(Result.PENDING, count + " would change: " + ShortList.of(changes));
    }
    return complete(
        candidate(version)
            .orElseThrow(
                () -> new LibraryException("the package manager did not install the updates")));
  }

  /** What an earlier run has made of a version, with the same inputs. */
  private Optional<VersionSummary> candidate(VersionSummary version) {
    return history
        .made(attempt::repeats)
        .filter(each -> each.removed() == null && each.status().state() == ReleaseState.CANDIDATE)
        .filter(each -> version.reference().toString().equals(each.derivedFrom()))
        .findFirst();
  }

  /** The verdict of an earlier run that has rejected the same inputs. */
  private Optional<Verdict> rejection() throws IOException {
    if (options.retries() || attempt.isRetryDue()) {
      return Optional.empty();
    }
    Optional<Verdict> ofVersion =
        history
            .made(attempt::isBoundBy)
            .filter(each -> each.status().state() == ReleaseState.REJECTED)
            .findFirst()
            .or(() -> history.rejectedWithoutInputs(followed, planned))
            .map(this::rejectedEarlier);
    return ofVersion.isPresent() ? ofVersion : attempt.rejection();
  }

  private Verdict rejectedEarlier(VersionSummary version) {
    return attempt.repeat(Verdict.rejected(version));
  }

  private Verdict withoutUpgrade(VersionSummary version) throws IOException {
    if (version.version() == current.version()) {
      return Verdict.without(Result.CURRENT, null);
    }
    if (isRejected(version) && !options.retries()) {
      return rejectedEarlier(version);
    }
    Optional<Verdict> rejection = rejection();
    if (rejection.isPresent()) {
      return rejection.get();
    }
    return options.isDryRun()
        ? Verdict.without(Result.PENDING, version.reference() + " would be tested and released")
        : complete(version);
  }

  /** A download outlives the options that have rejected it. */
  private boolean isRejected(VersionSummary version) {
    PatchStep step = version.status().patchStep();
    return version.status().state() == ReleaseState.REJECTED
        && (step == null || step.inputs() == null || attempt.upholds(step.inputs()));
  }

  /** Runs the user's command in an updated version, unless an earlier run has, and goes on. */
  private Verdict complete(VersionSummary updated) throws IOException {
    String command = options.run();
    if (command == null) {
      return testAndRelease(updated);
    }
    attempt.planCommand();
    Optional<Verdict> rejection = rejection();
    Optional<VersionSummary> earlier = candidate(updated);
    if (rejection.isPresent() || earlier.isPresent()) {
      return rejection.isPresent() ? rejection.get() : testAndRelease(earlier.get());
    }
    List<VersionSummary> steps =
        new ImageHistory(library, current)
            .lineage(updated).stream()
                .takeWhile(each -> each.version() != current.version())
                .toList();
    CommandStep.Outcome outcome = new CommandStep(gate, attempt).run(command, steps);
    VersionSummary result =
        outcome.version().equals(updated.reference())
            ? record(outcome.version(), outcome.status())
            : accounted(outcome.version(), outcome.status());
    return outcome.status().conflicts() == null ? testAndRelease(result) : Verdict.rejected(result);
  }

  private Verdict testAndRelease(VersionSummary version) throws IOException {
    ImageReference reference = version.reference();
    attempt.test(version);
    String objection = gate.objection(version, current, attempt.evidence());
    if (objection != null) {
      VersionStatus rejection = VersionStatus.of(ReleaseState.REJECTED, objection);
      if (ImageHistory.isStep(version, PatchStep.Kind.DOWNLOAD)) {
        PatchStep step = Objects.requireNonNull(version.status().patchStep());
        rejection = rejection.with(VersionStatus.of(step.withInputs(attempt.inputs())));
      }
      return new Verdict(
          Result.REJECTED,
          record(reference, rejection),
          reference + " was rejected, because " + objection);
    }
    if (options.keepsDefault()) {
      return Verdict.candidate(summary(reference));
    }
    Optional<VersionSummary> addedMeanwhile = attempt.usersCandidate();
    if (addedMeanwhile.isPresent()) {
      return Verdict.candidate(addedMeanwhile.get());
    }
    ReleaseState state = version.status().state();
    ReleaseState expected =
        options.retries() || state == ReleaseState.REJECTED ? state : ReleaseState.CANDIDATE;
    String obstacle =
        library
            .releases()
            .release(
                new ReleaseService.Release(
                    reference,
                    expected,
                    current.version(),
                    attempt.inputs().source().isEmpty() ? null : newBase,
                    false));
    return obstacle == null
        ? new Verdict(Result.RELEASED, summary(reference), null)
        : new Verdict(
            Result.FAILED,
            summary(reference),
            reference + " was not released, because " + obstacle);
  }

  private VersionSummary record(ImageReference version, VersionStatus change) throws IOException {
    library.releases().record(version, change);
    return summary(version);
  }

  private VersionSummary summary(ImageReference version) throws IOException {
    return library.show(version).summary();
  }
}
