package io.intarsia.maintain.patch;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Gap;
import io.intarsia.catalog.Omission;
import io.intarsia.catalog.PatchAttempt.Result;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.OutdatedImage;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.maintain.patch.PatchOperations.Setting;
import io.intarsia.maintain.scan.ScanSummary;
import io.intarsia.maintain.scan.VersionScan;
import io.intarsia.maintain.system.BadChangeException;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Patches images, parents first. A failure stops only the image and its descendants. */
public final class PatchRun {
  /** Only advice depends on a package manager's output, never the result. */
  private static final Pattern FILTERED_ADDRESS =
      Pattern.compile("\\blocalhost\\b|\\b(127\\.0|169\\.254)\\.\\d+\\.\\d+");

  private static final String FILTER_ADVICE =
      "; a loopback or link-local address needs --allow-address"
          + " (see \"Editing, rebasing and patching\" in docs/guides/upgrading.md)";

  private final LibraryServices library;
  private final Family family;
  private final PatchOptions options;
  private final Consumer<String> notes;
  private final InstantSource clock;
  private final Gate gate;
  private final Announcement announcement;
  private final Map<String, PatchOutcome> outcomes = new ConcurrentHashMap<>();

  /** The scans of default versions. They share one record, so that an idle night writes little. */
  private final ScanSummary scans = new ScanSummary();

  /** What could not be checked for each image, as opposed to what was not updated. */
  private final Map<String, List<Gap>> unchecked = new ConcurrentHashMap<>();

  private final Rebasable rebasable;
  private Map<String, String> preserved = Map.of();

  public PatchRun(
      LibraryServices library,
      Family family,
      PatchOperations operations,
      PatchOptions options,
      InstantSource clock,
      Consumer<String> notes) {
    this.clock = clock;
    this.library = library;
    this.family = family;
    this.options = options;
    this.notes = notes;
    this.announcement = new Announcement(library.releases());
    this.rebasable = new Rebasable(library);
    this.gate = new Gate(library, operations, options, notes, new ConcurrentHashMap<>());
  }

  /**
   * Returns the outcomes with parents first, in an order that does not depend on the jobs.
   *
   * @param jobs how many images to patch at once
   */
  public List<PatchOutcome> run(List<String> images, int jobs) throws IOException {
    preserved = library.releases().preserved();
    List<String> order = family.parentsFirst(images);
    Jobs.run(
        order,
        family::ancestors,
        jobs,
        image -> {
          PatchOutcome outcome = patch(image);
          outcomes.put(image, wasOvertaken(outcome) ? patch(image) : outcome);
        });
    if (!options.isDryRun()) {
      announcement.finish();
      addUnchecked();
      scans.report(library, "", notes);
    }
    return order.stream().map(outcomes::get).toList();
  }

  /** Raises or ends the alerts about it. Unlike a failure, they block no descendants. */
  private void addUnchecked() throws IOException {
    for (ImageSummary image : library.list()) {
      List<Gap> gaps = unchecked.get(image.name());
      if (gaps != null) {
        scans.addGaps(new ImageReference(image.name(), image.defaultVersion()), gaps);
      }
    }
  }

  /** Whether the image has got a newer release in the meantime, as from another job. */
  private boolean wasOvertaken(PatchOutcome outcome) throws IOException {
    Integer from = outcome.from().version();
    try {
      return outcome.result() == Result.FAILED
          && from != null
          && defaultOf(outcome.from().name()).version() > from;
    } catch (LibraryException e) {
      DebugLog.ignored("cannot look up an image that was not patched", e);
      return false;
    }
  }

  private PatchOutcome patch(String image) throws IOException {
    ImageReference from = family.start(image);
    VersionStatus.Scan before = null;
    Attempt attempt = null;
    Verdict verdict;
    try {
      VersionSummary current = defaultOf(image);
      from = current.reference();
      if (preserved.containsKey(image)) {
        Result result =
            BackupDescription.isBackup(current.message()) ? Result.UNSUPPORTED : Result.SKIPPED;
        return new PatchOutcome(
            from, null, result, preserved.get(image), List.of(), List.of(), null, null);
      }
      attempt = new Attempt(library, from, clock.instant());
      VersionScan scan = gate.of(image).scan(from);
      synchronized (scans) {
        scans.add(scan);
      }
      attempt.evidence().scannedDefault(scan);
      before = scan.counts();
      verdict = decide(current, attempt);
    } catch (IOException | RuntimeException e) {
      Result result = e instanceof BadChangeException ? Result.REJECTED : Result.FAILED;
      verdict = new Verdict(result, attempt == null ? null : attempt.tested(), reason(image, e));
    }
    Integer packages = null;
    Verdict told = verdict;
    try {
      packages = changedPackages(from, verdict.version());
      if (attempt != null && !options.isDryRun()) {
        try {
          if (attempt.finish(verdict)) {
            announcement.add(verdict);
          }
          told = attempt.withAdvice(verdict);
        } finally {
          finish(from, told);
        }
      } else if (attempt != null && verdict.result() == Result.REJECTED) {
        told = attempt.withAdvice(verdict);
      }
    } catch (NotAllowedException e) {
      DebugLog.ignored("the user may not record the outcome", e);
    } catch (IOException e) {
      notes.accept(image + ": " + reason(image, e));
    }
    return new PatchOutcome(
        from,
        verdict.version(),
        verdict.result(),
        attempt == null ? told.reason() : attempt.reported(told),
        verdict.omissions(),
        gaps(from, verdict),
        packages,
        before);
  }

  /** Those of the scan are from the version that has passed, or else from the default version. */
  private List<Gap> gaps(ImageReference from, Verdict verdict) {
    VersionSummary to = verdict.result().isFailure() ? null : verdict.version();
    List<Gap> scanned = to == null ? null : gate.scanGaps().get(to.reference());
    scanned = scanned == null ? gate.scanGaps().get(from) : scanned;
    List<Gap> gaps = new ArrayList<>(Objects.requireNonNullElse(scanned, List.of()));
    try {
      gaps.addAll(options.refreshes() ? gate.operations().upstreamGaps(from.name()) : List.of());
    } catch (IOException e) {
      DebugLog.ignored("the update has failed for the same reason", e);
    }
    if (scanned != null) {
      unchecked.put(from.name(), options.accepted().mark(gaps));
    }
    gaps.addAll(Omission.gaps(from.name(), verdict.omissions()));
    return options.accepted().mark(gaps);
  }

  /** An error in one line. Its other lines are a program's output, and are shown at once. */
  private String reason(String image, Exception error) throws IOException {
    if (Thread.currentThread().isInterrupted()) {
      throw error instanceof IOException failure ? failure : new IOException(error);
    }
    DebugLog.ignored("an image was not patched", error);
    String message =
        error instanceof IOException failure
            ? gate.operations().message(failure)
            : error.toString();
    List<String> lines = message.strip().lines().toList();
    lines.stream().skip(1).forEach(line -> notes.accept(image + ": " + line));
    if (lines.size() < 2) {
      return message;
    }
    if (error instanceof BadChangeException) {
      return lines.getFirst();
    }
    return lines.getFirst().replaceFirst(":?$", ": ")
        + lines.getLast().strip()
        + (FILTERED_ADDRESS.matcher(message).find() ? FILTER_ADVICE : "");
  }

  private Verdict decide(VersionSummary current, Attempt attempt) throws IOException {
    String image = current.image();
    if (current.status().state() != ReleaseState.RELEASED) {
      return Verdict.without(
          Result.SKIPPED, "it has no released version; choose one with 'intarsia default'");
    }
    if (library.image(image).locked()) {
      return Verdict.without(Result.SKIPPED, "it is locked");
    }
    library.releases().requireRelease(image);
    Optional<VersionSummary> waiting =
        options.keepsDefault() ? Optional.empty() : attempt.awaitingApproval();
    if (waiting.isPresent()) {
      return Verdict.candidate(waiting.get());
    }
    List<String> ancestors = family.ancestors(image);
    for (String ancestor : ancestors) {
      if (hasFailed(ancestor)) {
        return Verdict.without(
            Result.BLOCKED, "it waits for '" + ancestor + "', which could not be patched");
      }
    }
    PatchOutcome parent = ancestors.isEmpty() ? null : outcomes.get(ancestors.getFirst());
    if (parent == null
        || !parent.result().isDeferred()
        || (parent.result() == Result.CANDIDATE && !options.keepsDefault())) {
      return followParent(current, attempt, ancestors);
    }
    return parent.to() == null
        ? Verdict.without(
            Result.PENDING, "it would be rebased onto the update of '" + parent.from().name() + "'")
        : update(current, attempt, parent.to().reference());
  }

  private Verdict update(VersionSummary current, Attempt attempt, @Nullable ImageReference newBase)
      throws IOException {
    Rollbacks rollbacks = new Rollbacks(gate.operations()::packages);
    if (!options.retries()) {
      for (String ancestor : family.ancestors(current.image()).reversed()) {
        rollbacks.add(new ImageHistory(library, defaultOf(ancestor)));
      }
    }
    Gate own = gate.of(current.image());
    Map<Setting, String> settings = gate.operations().settings(current.reference());
    attempt.use(OptionsDigest.of(own.options().image(), options.image()).with(settings));
    return new ImageUpdate(own, attempt, rollbacks, current, newBase).run();
  }

  /** Whether an image failed in this run, or else in the latest run of another job. */
  private boolean hasFailed(String image) throws IOException {
    PatchOutcome outcome = outcomes.get(image);
    if (outcome != null) {
      return outcome.result().isFailure();
    }
    VersionStatus.PatchProblem problem = defaultOf(image).status().patchProblem();
    return !options.retries() && problem != null && problem.isFailure();
  }

  private Verdict followParent(VersionSummary current, Attempt attempt, List<String> ancestors)
      throws IOException {
    List<ImageReference> defaults = new ArrayList<>(List.of(current.reference()));
    for (String ancestor : ancestors) {
      defaults.add(defaultOf(ancestor).reference());
    }
    OutdatedImage entry = rebasable.find(defaults);
    if (entry == null) {
      return update(current, attempt, null);
    }
    if (!entry.canRebase()) {
      return Verdict.without(Result.BLOCKED, obstacle(entry));
    }
    VersionSummary base = library.show(ImageReference.parse(entry.newest())).summary();
    return base.status().state() == ReleaseState.RELEASED
        ? update(current, attempt, base.reference())
        : Verdict.without(
            Result.BLOCKED, "its base " + base.reference() + " is not a released version");
  }

  private static String obstacle(OutdatedImage image) {
    if (image.hasHiddenParent()) {
      return "it waits for an image that you cannot read";
    }
    return image.waitsFor() != null
        ? "it waits for '" + image.waitsFor() + "', which is outdated"
        : "it contains "
            + image.withdrawn()
            + ", which was withdrawn; go back with 'intarsia default', or wait for a new release of"
            + " that image";
  }

  /** Raises or ends the owner's alert, and removes the candidates that are no longer needed. */
  private void finish(ImageReference from, Verdict verdict) throws IOException {
    VersionSummary current = defaultOf(from.name());
    Result result = verdict.result();
    VersionSummary made = verdict.version();
    boolean isReleased = made != null && made.version() == current.version() && !result.isFailure();
    boolean isOpen =
        result.isFailure()
            || (!result.isDeferred()
                && verdict.omissions().stream()
                    .anyMatch(each -> Verdict.isOpen(each, from.name(), options.accepted())));
    if (!current.reference().equals(from)) {
      report(library.show(from).summary(), "", List.of());
    }
    if (isReleased || current.reference().equals(from)) {
      report(current, isOpen ? Objects.requireNonNull(verdict.reason()) : "", verdict.omissions());
    }
    if (result.isUpdated() || result == Result.WITHDRAWN || made != null) {
      for (ImageReference obsolete :
          new ImageHistory(library, current).obsolete(Objects.requireNonNullElse(made, current))) {
        library.releases().discard(obsolete);
      }
    }
  }

  private void report(VersionSummary version, String problem, List<Omission> omissions)
      throws IOException {
    VersionStatus change =
        VersionStatus.of(new VersionStatus.PatchProblem(problem, omissions, null));
    VersionStatus known = version.status();
    if (!known.problem().equals(change.problem())
        || !known.omissions().equals(change.omissions())) {
      library.releases().record(version.reference(), change);
    }
  }

  private @Nullable Integer changedPackages(ImageReference from, @Nullable VersionSummary to)
      throws IOException {
    return to == null || to.removed() != null
        ? null
        : Evidence.changedPackages(library, from, to.reference()).size();
  }

  private VersionSummary defaultOf(String image) throws IOException {
    return library.show(new ImageReference(image, library.image(image).defaultVersion())).summary();
  }
}
