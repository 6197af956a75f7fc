package io.intarsia.maintain.patch;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.catalog.Omission;
import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.PatchAttempt.Result;
import io.intarsia.catalog.PatchInputs;
import io.intarsia.catalog.VersionStatus.PatchStep;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.attempt.EvidenceCodec;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.status.ReleaseService;
import io.intarsia.maintain.agent.ProgramLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The attempt that this run makes for one image. It collects the inputs as they become known. */
final class Attempt {
  /** How far back to look for a rejection or a candidate. */
  private static final int SEARCHED = 100;

  private final LibraryServices library;
  private final ReleaseService releases;
  private final Evidence evidence = new Evidence();
  private final ImageReference from;
  private final Instant start;
  private final List<Omission> omissions = new ArrayList<>();
  private PatchInputs inputs =
      new PatchInputs(HexFormat.of().toHexDigits(new SecureRandom().nextLong()), "", "", "");
  private @Nullable VersionSummary tested;
  private String plan = "";
  private boolean hasBegun;
  private boolean isRepeat;

  Attempt(LibraryServices library, ImageReference from, Instant start) {
    this.start = start;
    this.library = library;
    this.releases = library.releases();
    this.from = from;
  }

  static String digest(String text) {
    return HexFormat.of()
        .formatHex(MessageDigests.sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
  }

  Evidence evidence() {
    return evidence;
  }

  ProgramLog log() {
    return evidence.log();
  }

  PatchInputs inputs() {
    return inputs;
  }

  /** Sets the new base or download, or null for none. */
  void follow(@Nullable VersionSummary source) {
    plan = "";
    inputs =
        new PatchInputs(inputs.attempt(), source == null ? "" : source.id(), "", inputs.options());
  }

  void plan(List<String> changes) {
    plan = changes.isEmpty() ? "" : digest(String.join("\n", changes));
    setChanges(plan);
  }

  void use(OptionsDigest options) {
    inputs = new PatchInputs(inputs.attempt(), inputs.source(), inputs.changes(), options.text());
  }

  /** Distinguishes the result of {@code --run} from the version in which it runs. */
  void planCommand() {
    setChanges(changesWithCommand());
  }

  /** Distinguishes a failure of {@code --run} from a rejection of its result. */
  void failCommand() {
    setChanges(changesWithFailedCommand());
  }

  private String changesWithCommand() {
    return digest(plan + "\0ran");
  }

  private String changesWithFailedCommand() {
    return digest(plan + "\0failed");
  }

  /**
   * Whether a rejection of earlier inputs applies to this attempt, with or without {@code --run}.
   */
  boolean isBoundBy(PatchInputs earlier) {
    return earlier.source().equals(inputs.source())
        && List.of(inputs.changes(), changesWithCommand(), changesWithFailedCommand())
            .contains(earlier.changes())
        && upholds(earlier);
  }

  /** Whether an earlier attempt has applied the same. */
  boolean repeats(PatchInputs earlier) {
    return haveSameInputs(inputs, earlier);
  }

  private static boolean haveSameInputs(PatchInputs one, PatchInputs other) {
    return one.source().equals(other.source())
        && one.changes().equals(other.changes())
        && hasSameOptions(one, other);
  }

  private static boolean hasSameOptions(PatchInputs one, PatchInputs other) {
    return new OptionsDigest(one.options()).isSameAs(new OptionsDigest(other.options()));
  }

  /** Whether this attempt's options give no reason to reconsider a rejection. */
  boolean upholds(PatchInputs earlier) {
    return new OptionsDigest(inputs.options()).upholds(new OptionsDigest(earlier.options()));
  }

  /** Notes that the verdict is that of an earlier run. */
  Verdict repeat(Verdict rejection) {
    isRepeat = true;
    return rejection;
  }

  /** Whether the pause has ended after a rejection that an outage may have caused. */
  boolean isRetryDue() throws IOException {
    return rejections().isRetryDue(start);
  }

  private Rejections rejections() throws IOException {
    List<PatchAttempt> rejected =
        releases.attempts(from.name(), SEARCHED).stream()
            .filter(each -> each.result() == Result.REJECTED && each.from() == fromNumber())
            .filter(each -> isBoundBy(each.inputs()))
            .toList();
    return new Rejections(rejected, !rejected.isEmpty() && mayBeOutage(rejected.getFirst()));
  }

  /**
   * Only the package manager and {@code --run} have a network. The former runs before any check, so
   * repeating it drops none.
   */
  private boolean mayBeOutage(PatchAttempt rejected) {
    PatchInputs earlier = rejected.inputs();
    if (earlier.changes().equals(changesWithFailedCommand())) {
      return new OptionsDigest(inputs.options()).hasValuesOf(new OptionsDigest(earlier.options()));
    }
    return rejected.to() == null && !plan.isEmpty() && earlier.changes().equals(plan);
  }

  private void setChanges(String digest) {
    inputs = new PatchInputs(inputs.attempt(), inputs.source(), digest, inputs.options());
  }

  void omit(List<Omission> more) {
    omissions.addAll(more);
  }

  List<Omission> omissions() {
    return Omission.bounded(omissions);
  }

  void test(VersionSummary version) {
    tested = version;
  }

  @Nullable VersionSummary tested() {
    return tested;
  }

  /** Prepares for a new version, and returns the step to store with it. */
  PatchStep begin(PatchStep.Kind kind) throws IOException {
    releases.holdDefault(from.name());
    if (!hasBegun) {
      releases.recordAttempt(from.name(), entry(Verdict.without(Result.UNFINISHED, null)));
      hasBegun = true;
    }
    return PatchStep.of(kind, fromNumber(), inputs);
  }

  /**
   * The rejection of the same plan, which left no version. A rebase also depends on the image's
   * repositories, so it is repeated.
   */
  Optional<Verdict> rejection() throws IOException {
    return releases.attempts(from.name(), SEARCHED).stream()
        .filter(each -> each.from() == fromNumber() && isBoundBy(each.inputs()))
        .filter(each -> !each.inputs().changes().isEmpty())
        .filter(each -> !each.id().equals(inputs.attempt()))
        .findFirst()
        .filter(each -> each.result() == Result.REJECTED && each.to() == null)
        .map(each -> repeat(Verdict.without(Result.REJECTED, each.reason())));
  }

  /** The version that {@code --keep-default} has left for the user to release or remove. */
  Optional<VersionSummary> awaitingApproval() throws IOException {
    Optional<VersionSummary> own = testedCandidate();
    return own.isPresent() ? own : usersCandidate();
  }

  /** One that another command has added to the current release. */
  Optional<VersionSummary> usersCandidate() throws IOException {
    return VersionSummary.awaitingApproval(library.versions(from.name()));
  }

  private Optional<VersionSummary> testedCandidate() throws IOException {
    Optional<Integer> number =
        releases.attempts(from.name(), SEARCHED).stream()
            .filter(each -> each.from() == fromNumber() && each.to() != null)
            .filter(each -> each.result() == Result.CANDIDATE || each.result() == Result.REJECTED)
            .findFirst()
            .filter(each -> each.result() == Result.CANDIDATE)
            .map(PatchAttempt::to);
    return number.isEmpty()
        ? Optional.empty()
        : library.versions(from.name()).stream()
            .filter(each -> each.version() == number.get())
            .filter(each -> each.status().state().wasNeverReleased())
            .filter(each -> each.status().patchStep() != null)
            .findAny();
  }

  /** Saves the log of a new version, which a later run may resume if this one is killed. */
  void saveLog() {
    try {
      saveEvidence(null);
    } catch (IOException e) {
      DebugLog.ignored("cannot save the log of an attempt yet", e);
    }
  }

  private void saveEvidence(@Nullable VersionSummary to) throws IOException {
    ImageReference result = to == null || to.removed() != null ? null : to.reference();
    releases.recordEvidence(
        from.name(),
        inputs.attempt(),
        EvidenceCodec.encode(evidence.collect(library, from, result)));
  }

  /** Adds to a rejection when the update is tried again, and to any failure how to read its log. */
  Verdict withAdvice(Verdict verdict) throws IOException {
    boolean isTriedEachRun = !isRepeat && verdict.version() == null && inputs.changes().isEmpty();
    return withLogAdvice(
        verdict.result() == Result.REJECTED && !isTriedEachRun
            ? verdict.explained(verdict.reason() + "; " + rejections().outlook())
            : verdict);
  }

  /** The reason for this run's report. An alert keeps its text, so that it is sent only once. */
  @Nullable String reported(Verdict verdict) {
    return isRepeat
        ? "an earlier run has rejected this update: " + verdict.reason()
        : verdict.reason();
  }

  private Verdict withLogAdvice(Verdict verdict) {
    VersionSummary to = verdict.version();
    boolean hasLog =
        verdict.result() == Result.REJECTED
            || (verdict.result() == Result.FAILED && hasEvidence(verdict));
    return hasLog && (to == null || to.removed() == null)
        ? verdict.explained(
            "%s; for the log, run 'intarsia show %s --attempt latest'"
                .formatted(verdict.reason(), to == null ? from.name() : to.reference()))
        : verdict;
  }

  /** A mere check for updates leaves evidence only if something went wrong with it. */
  private boolean hasEvidence(Verdict verdict) {
    Result result = verdict.result();
    return hasBegun
        || tested != null
        || ((result == Result.FAILED || result == Result.INCOMPLETE) && evidence.hasOutput());
  }

  /**
   * Records the outcome with its evidence, unless nothing was made or booted, and nothing has
   * changed since the last attempt. A repeated rejection would pass for a retry, so it is left out
   * too. Returns whether it did.
   */
  boolean finish(Verdict verdict) throws IOException {
    PatchAttempt outcome = entry(verdict);
    if (isRepeat && !hasBegun && !rejections().attempts().isEmpty()) {
      return false;
    }
    if (!hasBegun
        && !evidence.hasBooted()
        && releases.attempts(from.name(), 1).stream().anyMatch(last -> isSame(last, outcome))) {
      return false;
    }
    releases.recordAttempt(from.name(), outcome);
    if (hasEvidence(verdict)) {
      saveEvidence(verdict.version());
    }
    return true;
  }

  private static boolean isSame(PatchAttempt one, PatchAttempt other) {
    return one.from() == other.from()
        && Objects.equals(one.to(), other.to())
        && haveSameInputs(one.inputs(), other.inputs())
        && one.result() == other.result()
        && one.reason().equals(other.reason())
        && one.omissions().equals(other.omissions());
  }

  private PatchAttempt entry(Verdict verdict) {
    VersionSummary to = verdict.version();
    return new PatchAttempt(
        inputs,
        fromNumber(),
        to == null ? null : to.version(),
        verdict.result(),
        Objects.requireNonNullElse(verdict.reason(), ""),
        verdict.omissions(),
        null);
  }

  private int fromNumber() {
    return Objects.requireNonNull(from.version());
  }
}
