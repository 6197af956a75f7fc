package io.intarsia.catalog;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What is known about a version's fitness for use. A null part is unknown. As a change, a status
 * replaces only the parts that it has. The store sets the author of each part when it records it.
 */
public record VersionStatus(
    @Nullable Decision decision,
    @Nullable Scan scan,
    @Nullable Boot boot,
    @Nullable Conflicts conflicts,
    @Nullable PatchStep patchStep,
    @Nullable PatchProblem patchProblem) {
  public static final VersionStatus NONE = new VersionStatus(null, null, null, null, null, null);

  static final int MAX_TEXT = 1000;
  static final int MAX_NAME = 255;
  private static final int MAX_NAMES = 200;

  /** The status of one version, in a record. */
  public record Entry(VersionId id, VersionStatus status) {}

  /**
   * @param reason empty if there is none
   * @param by null if the state follows from the image's default version alone
   */
  public record Decision(ReleaseState state, String reason, @Nullable RecordAuthor by) {
    public Decision {
      reason = cut(reason, MAX_TEXT);
    }
  }

  /**
   * The latest comparison with advisories.
   *
   * @param findings includes those without a fix
   */
  public record Scan(boolean isComplete, int findings, Fixable fixable, @Nullable RecordAuthor by) {
    /** An incomplete scan cannot show that an earlier one's findings are gone. */
    public Scan after(@Nullable Scan earlier) {
      return isComplete || earlier == null
          ? this
          : new Scan(false, Math.max(findings, earlier.findings), fixable.max(earlier.fixable), by);
    }
  }

  /** The findings that have a fix, by severity. */
  public record Fixable(int critical, int high, int medium, int low, int unknown) {
    public int total() {
      return critical + high + medium + low + unknown;
    }

    private Fixable max(Fixable other) {
      return new Fixable(
          Math.max(critical, other.critical),
          Math.max(high, other.high),
          Math.max(medium, other.medium),
          Math.max(low, other.low),
          Math.max(unknown, other.unknown));
    }
  }

  /**
   * The latest boot test.
   *
   * @param knowsServices whether the guest reported on its services
   */
  public record Boot(
      Result result,
      String reason,
      boolean knowsServices,
      List<String> failedServices,
      @Nullable RecordAuthor by) {
    public enum Result {
      PASSED,
      FAILED,
      UNKNOWN;

      public String word() {
        return name().toLowerCase(Locale.ROOT);
      }
    }

    public Boot {
      reason = cut(reason, MAX_TEXT);
      failedServices = cut(failedServices);
    }
  }

  /**
   * The files that a rebase left unmerged.
   *
   * @param paths the first of them
   */
  public record Conflicts(int count, List<String> paths, @Nullable RecordAuthor by) {
    public Conflicts {
      paths = cut(paths);
    }
  }

  /**
   * How {@code patch} made the version, so that a later run can resume the work or avoid repeating
   * it. It has a meaning only in this store.
   *
   * @param from the number of the default version when the work began
   * @param packages a hash of each package version that it has gained since then, or has lost
   * @param passed identifies the tests that the version has passed; empty if none
   * @param inputs null for a download, and for a version of release 0.8.0
   * @param isAccounted whether its changes were checked, and any conflicts recorded
   */
  public record PatchStep(
      Kind kind,
      int from,
      List<Long> packages,
      String passed,
      @Nullable PatchInputs inputs,
      boolean isAccounted) {
    private static final int MAX_PACKAGES = 20_000;

    public enum Kind {
      DOWNLOAD,
      REBASE,
      UPGRADE
    }

    public PatchStep {
      packages = packages.stream().sorted().limit(MAX_PACKAGES).toList();
      passed = cut(passed, MAX_NAME);
    }

    /** The step of a version that has just been made. */
    public static PatchStep of(Kind kind, int from, @Nullable PatchInputs inputs) {
      return new PatchStep(kind, from, List.of(), "", inputs, false);
    }

    public PatchStep accounted(List<Long> changed) {
      return new PatchStep(kind, from, changed, passed, inputs, true);
    }

    public PatchStep withInputs(PatchInputs other) {
      return new PatchStep(kind, from, packages, passed, other, isAccounted);
    }

    public PatchStep withPassed(String tests) {
      return new PatchStep(kind, from, packages, tests, inputs, isAccounted);
    }
  }

  /**
   * Why the latest run of {@code patch} could not update this version, or not completely.
   *
   * @param text empty once a run has succeeded
   * @param omissions what the run has left out; empty if it has failed altogether
   */
  public record PatchProblem(String text, List<Omission> omissions, @Nullable RecordAuthor by) {
    public PatchProblem {
      text = cut(text, MAX_TEXT);
      omissions = Omission.bounded(omissions);
    }

    public boolean isFailure() {
      return !text.isEmpty() && omissions.isEmpty();
    }
  }

  public static VersionStatus of(ReleaseState state, String reason) {
    return NONE.withDecision(new Decision(state, reason, null));
  }

  public static VersionStatus of(Scan scan) {
    return new VersionStatus(null, scan, null, null, null, null);
  }

  public static VersionStatus of(Boot boot) {
    return new VersionStatus(null, null, boot, null, null, null);
  }

  public static VersionStatus of(Conflicts conflicts) {
    return new VersionStatus(null, null, null, conflicts, null, null);
  }

  public static VersionStatus of(PatchStep step) {
    return new VersionStatus(null, null, null, null, step, null);
  }

  public static VersionStatus of(PatchProblem problem) {
    return new VersionStatus(null, null, null, null, null, problem);
  }

  public ReleaseState state() {
    return decision == null ? ReleaseState.RELEASED : decision.state;
  }

  /** The reason for the state; empty if there is none. */
  public String reason() {
    return decision == null ? "" : decision.reason;
  }

  /** The text of {@link #patchProblem}; empty if there is none. */
  public String problem() {
    return patchProblem == null ? "" : patchProblem.text;
  }

  /** The omissions of {@link #patchProblem}. */
  public List<Omission> omissions() {
    return patchProblem == null ? List.of() : patchProblem.omissions;
  }

  public VersionStatus withDecision(@Nullable Decision other) {
    return new VersionStatus(other, scan, boot, conflicts, patchStep, patchProblem);
  }

  /** Applies a change. */
  public VersionStatus with(VersionStatus change) {
    return new VersionStatus(
        change.decision == null ? decision : change.decision,
        change.scan == null ? scan : change.scan,
        change.boot == null ? boot : change.boot,
        change.conflicts == null ? conflicts : change.conflicts,
        change.patchStep == null ? patchStep : change.patchStep,
        change.patchProblem == null ? patchProblem : change.patchProblem);
  }

  /** Replaces the author of each part. */
  public VersionStatus signed(UnaryOperator<@Nullable RecordAuthor> author) {
    return new VersionStatus(
        decision == null
            ? null
            : new Decision(decision.state, decision.reason, author.apply(decision.by)),
        scan == null
            ? null
            : new Scan(scan.isComplete, scan.findings, scan.fixable, author.apply(scan.by)),
        boot == null
            ? null
            : new Boot(
                boot.result,
                boot.reason,
                boot.knowsServices,
                boot.failedServices,
                author.apply(boot.by)),
        conflicts == null
            ? null
            : new Conflicts(conflicts.count, conflicts.paths, author.apply(conflicts.by)),
        patchStep,
        patchProblem == null
            ? null
            : new PatchProblem(
                patchProblem.text, patchProblem.omissions, author.apply(patchProblem.by)));
  }

  /** The parts that another store should take over, given its status of the same version. */
  public VersionStatus newerThan(VersionStatus other) {
    return new VersionStatus(
        newer(decision, other.decision, Decision::by),
        newer(scan, other.scan, Scan::by),
        newer(boot, other.boot, Boot::by),
        newer(conflicts, other.conflicts, Conflicts::by),
        null,
        null);
  }

  private static <T> @Nullable T newer(
      @Nullable T part, @Nullable T other, Function<T, @Nullable RecordAuthor> author) {
    if (part == null || other == null) {
      return part;
    }
    RecordAuthor own = author.apply(part);
    RecordAuthor others = author.apply(other);
    return own != null && (others == null || own.at().isAfter(others.at())) ? part : null;
  }

  private static List<String> cut(List<String> names) {
    return names.stream().limit(MAX_NAMES).map(name -> cut(name, MAX_NAME)).toList();
  }

  static String cut(String text, int limit) {
    return text.codePointCount(0, text.length()) <= limit
        ? text
        : text.substring(0, text.offsetByCodePoints(0, limit - 3)) + "...";
  }
}
