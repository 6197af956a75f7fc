package io.intarsia.command.report;

import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.status.OmissionText;
import io.intarsia.library.status.ShortList;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Prints the status of a version. */
public final class StatusReport {
  private StatusReport() {}

  /** The most severe first. */
  public static List<Map.Entry<String, Integer>> bySeverity(VersionStatus.Fixable fixable) {
    return List.of(
        Map.entry("critical", fixable.critical()),
        Map.entry("high", fixable.high()),
        Map.entry("medium", fixable.medium()),
        Map.entry("low", fixable.low()),
        Map.entry("unknown", fixable.unknown()));
  }

  static void text(TextOutput text, int width, VersionStatus status) throws IOException {
    String state =
        status.state().word() + (status.reason().isEmpty() ? "" : ": " + status.reason());
    text.pair(
        width, "state", signed(state, status.decision() == null ? null : status.decision().by()));
    VersionStatus.Scan scan = status.scan();
    text.pair(width, "scan", scan == null ? "never scanned" : signed(text(scan), scan.by()));
    VersionStatus.Boot boot = status.boot();
    if (boot != null) {
      text.pair(width, "boot test", signed(text(boot), boot.by()));
    }
    VersionStatus.Conflicts conflicts = status.conflicts();
    if (conflicts != null) {
      text.pair(
          width,
          "conflicts",
          signed(ShortList.of(conflicts.paths(), conflicts.count()), conflicts.by()));
    }
    VersionStatus.PatchProblem problem = status.patchProblem();
    if (problem != null && problem.isFailure()) {
      text.pair(width, "not patched", signed(problem.text(), problem.by()));
    } else if (problem != null && !problem.omissions().isEmpty()) {
      text.pair(width, "not updated", signed(OmissionText.of(problem.omissions()), problem.by()));
    }
  }

  public static String text(VersionStatus.Scan scan) {
    if (scan.findings() == 0) {
      return scan.isComplete() ? "clean" : "incomplete";
    }
    return Counts.text(scan.findings(), "finding", "findings")
        + ", "
        + scan.fixable().total()
        + " fixable"
        + (scan.isComplete() ? "" : ", incomplete");
  }

  public static String text(VersionStatus.Boot boot) {
    List<String> failed = boot.failedServices();
    String outcome = boot.result().word() + ": " + boot.reason();
    if (!failed.isEmpty()) {
      return outcome + "; failed services: " + ShortList.of(failed);
    }
    return boot.result() == VersionStatus.Boot.Result.PASSED && !boot.knowsServices()
        ? outcome + "; the state of its services is unknown"
        : outcome;
  }

  private static String signed(String text, @Nullable RecordAuthor by) {
    return MessageLine.of(
        by == null ? text : "%s (%s, %s)".formatted(text, by.name(), Times.withZone(by.at())));
  }

  /** The state, with the number of open conflicts, for a table. */
  static String state(VersionStatus status) {
    VersionStatus.Conflicts conflicts = status.conflicts();
    return status.decision() == null
        ? ""
        : status.state().word()
            + (conflicts == null
                ? ""
                : ", " + Counts.text(conflicts.count(), "conflict", "conflicts"));
  }

  /**
   * What a user who makes a version the default should know; empty if nothing speaks against it.
   */
  public static Optional<String> objection(VersionStatus status) {
    VersionStatus.Boot boot = status.boot();
    VersionStatus.Conflicts conflicts = status.conflicts();
    if (status.state() == ReleaseState.REJECTED) {
      return Optional.of("was rejected: " + status.reason());
    }
    if (status.state() == ReleaseState.WITHDRAWN) {
      return Optional.of("had been withdrawn");
    }
    if (boot != null && boot.result() == VersionStatus.Boot.Result.FAILED) {
      return Optional.of("failed its boot test: " + boot.reason());
    }
    return Optional.ofNullable(conflicts)
        .map(open -> "has unresolved conflicts: " + ShortList.of(open.paths(), open.count()));
  }
}
