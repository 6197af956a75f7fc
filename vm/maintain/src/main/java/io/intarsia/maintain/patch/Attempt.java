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
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The attempt that this run makes for one image. It collects the inputs as they become known. */
final class Attempt {
  /** How far back a rejection that left no version is remembered. */
  private static final int REMEMBERED = 10;

  /** How far back to look for a candidate. Each run that finds it records it again. */
  private static final int SEARCHED_FOR_CANDIDATE = 100;

  private static final String RETRY = "; to try it with the present options, add --retry";

  private final LibraryServices library;
  private final ReleaseService releases;
  private final Evidence evidence = new Evidence();
  private final ImageReference from;
  private final List<Omission> omissions = new ArrayList<>();
  private PatchInputs inputs =
      new PatchInputs(HexFormat.of().toHexDigits(new SecureRandom().nextLong()), "", "", "");
  private @Nullable VersionSummary tested;
  private boolean hasBegun;

  Attempt(LibraryServices library, ImageReference from) {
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
    inputs =
        new PatchInputs(inputs.attempt(), source == null ? "" : source.id(), "", inputs.options());
  }

  void plan(List<String> changes) {
    setChanges(changes.isEmpty() ? "" : digest(String.join("\n", changes)));
  }

  void use(OptionsDigest options) {
    inputs = new PatchInputs(inputs.attempt(), inputs.source(), inputs.changes(), options.text());
  }

  /** Distinguishes the result of {@code --run} from the version in which it runs. */
  void planCommand() {
    setChanges(changesWithCommand());
  }

  private String changesWithCommand() {
    return digest(inputs.changes() + "\0ran");
  }

  /**
   * Whether a rejection of earlier inputs applies to this attempt, with or without {@code --run}.
   */
  boolean isBoundBy(PatchInputs earlier) {
    return earlier.source().equals(inputs.source())
        && List.of(inputs.changes(), changesWithCommand()).contains(earlier.changes())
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

  /** An earlier rejection, with advice if the user may have expected other options to end it. */
  Verdict repeat(Verdict rejection, @Nullable PatchInputs earlier) {
    String reason = Objects.requireNonNull(rejection.reason());
    return earlier == null || hasSameOptions(earlier, inputs) || reason.endsWith(RETRY)
        ? rejection
        : new Verdict(rejection.result(), rejection.version(), reason + RETRY);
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
    return releases.attempts(from.name(), REMEMBERED).stream()
        .filter(each -> each.from() == fromNumber() && isBoundBy(each.inputs()))
        .filter(each -> !each.inputs().changes().isEmpty())
        .filter(each -> !each.id().equals(inputs.attempt()))
        .findFirst()
        .filter(each -> each.result() == Result.REJECTED && each.to() == null)
        .map(each -> repeat(Verdict.without(Result.REJECTED, each.reason()), each.inputs()));
  }

  /** The tested version that {@code --keep-default} has left for the user to release or remove. */
  Optional<VersionSummary> awaitingApproval() throws IOException {
    Optional<Integer> number =
        releases.attempts(from.name(), SEARCHED_FOR_CANDIDATE).stream()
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

  /** Adds to the reason for a failure how to read its log. */
  Verdict withLogAdvice(Verdict verdict) {
    VersionSummary to = verdict.version();
    boolean hasLog =
        verdict.result() == Result.REJECTED
            || (verdict.result() == Result.FAILED && hasEvidence(verdict));
    return hasLog && (to == null || to.removed() == null)
        ? new Verdict(
            verdict.result(),
            to,
            "%s; for the log, run 'intarsia show %s --attempt latest'"
                .formatted(verdict.reason(), to == null ? from.name() : to.reference()),
            verdict.omissions())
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
   * changed since the last attempt. Returns whether it did.
   */
  boolean finish(Verdict verdict) throws IOException {
    PatchAttempt outcome = entry(verdict);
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
