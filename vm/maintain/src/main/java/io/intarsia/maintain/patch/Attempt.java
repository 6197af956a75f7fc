package io.intarsia.maintain.patch;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.catalog.Omission;
import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.PatchAttempt.Result;
import io.intarsia.catalog.PatchInputs;
import io.intarsia.catalog.VersionStatus.PatchStep;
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

  private final ReleaseService releases;
  private final ImageReference from;
  private final List<Omission> omissions = new ArrayList<>();
  private PatchInputs inputs =
      new PatchInputs(HexFormat.of().toHexDigits(new SecureRandom().nextLong()), "", "", "");
  private @Nullable VersionSummary tested;
  private boolean hasBegun;

  Attempt(ReleaseService releases, ImageReference from) {
    this.releases = releases;
    this.from = from;
  }

  static String digest(String text) {
    return HexFormat.of()
        .formatHex(MessageDigests.sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
  }

  ProgramLog log() {
    return ProgramLog.NONE;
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

  /** Sets the options. With others, the same update is a new one. */
  void use(PatchOptions options) {
    inputs = new PatchInputs(inputs.attempt(), inputs.source(), inputs.changes(), options.digest());
  }

  /** Distinguishes the result of {@code --run} from the version in which it runs. */
  void planCommand() {
    setChanges(digest(inputs.changes() + "\0ran"));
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

  /** The rejection of the same plan by the package manager, which left no version. */
  Optional<Verdict> rejection() throws IOException {
    return releases.attempts(from.name(), REMEMBERED).stream()
        .filter(each -> each.from() == fromNumber() && each.inputs().repeats(inputs))
        .filter(each -> !each.id().equals(inputs.attempt()))
        .findFirst()
        .filter(each -> each.result() == Result.REJECTED && each.to() == null)
        .map(each -> Verdict.without(Result.REJECTED, each.reason()));
  }

  /** Records the outcome, unless nothing was tried and nothing has changed since the last one. */
  void finish(Verdict verdict) throws IOException {
    PatchAttempt outcome = entry(verdict);
    boolean isIdle = !hasBegun && tested == null && verdict.result() != Result.FAILED;
    if (!isIdle
        || releases.attempts(from.name(), 1).stream().noneMatch(last -> isSame(last, outcome))) {
      releases.recordAttempt(from.name(), outcome);
    }
  }

  private static boolean isSame(PatchAttempt one, PatchAttempt other) {
    return one.from() == other.from()
        && one.inputs().repeats(other.inputs())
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
