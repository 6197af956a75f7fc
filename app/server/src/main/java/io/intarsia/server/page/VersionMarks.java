package io.intarsia.server.page;

import io.intarsia.catalog.ReleaseState;
import io.intarsia.catalog.VersionStatus;
import io.intarsia.command.report.StatusReport;
import io.intarsia.command.terminal.Counts;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.release.HoldReason;
import io.intarsia.library.status.ShortList;
import io.intarsia.server.page.Mark.Command;
import io.intarsia.server.page.Mark.Level;
import io.intarsia.server.page.Mark.Link;
import io.intarsia.server.page.Mark.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the recorded status of a version into marks. */
record VersionMarks(
    ImageReference version, VersionStatus status, boolean isDefault, @Nullable HoldReason held) {
  private static final int SEVERITIES_IN_A_MARK = 2;

  /**
   * Why the version is not released, or should not have been; null if nothing is wrong.
   *
   * @param subject the start of the mark's text
   */
  @Nullable Mark release(String subject, List<Step> steps) {
    ReleaseState state = status.state();
    VersionStatus.Conflicts conflicts = status.conflicts();
    if (state == ReleaseState.RELEASED && conflicts == null) {
      return null;
    }
    List<Step> all = new ArrayList<>(steps);
    if (conflicts != null) {
      all.add(Link.manual("Resolving conflicts", "guides/rebase.md", "conflicts"));
      return new Mark(
          anchor(),
          Level.PROBLEM,
          subject + (state == ReleaseState.REJECTED ? "rejected: conflicts" : "has conflicts"),
          "The update that made %s could not merge %s."
              .formatted(version, ShortList.of(conflicts.paths(), conflicts.count())),
          conflicts.by(),
          all);
    }
    if (state == ReleaseState.REJECTED) {
      all.addFirst(inspect());
      all.add(Link.manual("Other options", "guides/patch.md", "when-an-update-is-rejected"));
    } else if (state == ReleaseState.WITHDRAWN) {
      all.add(Link.manual("Going back", "guides/patch.md", "going-back"));
    }
    String why = held == null ? status.reason() : held.text(version.name());
    String reason = why.isEmpty() ? "." : ", because " + why + ".";
    return new Mark(
        anchor(),
        state == ReleaseState.REJECTED ? Level.PROBLEM : Level.NOTE,
        subject + (state == ReleaseState.CANDIDATE ? "held back" : state.word()),
        version
            + (state == ReleaseState.CANDIDATE ? " is a candidate" : " was " + state.word())
            + reason,
        status.decision() == null ? null : status.decision().by(),
        all);
  }

  /** For a candidate from which {@code patch} went on to make another version. */
  Mark intermediate(VersionSummary result) {
    return new Mark(
        anchor(),
        Level.NOTE,
        "intermediate",
        "%s is only a step in the update to %s, and was not meant to be released."
            .formatted(version, result.reference()),
        null,
        List.of(new Link("Details of " + result.reference(), VersionPair.page(result))));
  }

  private String anchor() {
    return "state-" + version.version();
  }

  private Command inspect() {
    return new Command("To inspect it", "intarsia run " + version + " --rm");
  }

  /**
   * @param examples the most urgent findings
   * @param fixes the steps that install the fixes
   */
  Mark scan(List<String> examples, List<Step> fixes) {
    VersionStatus.Scan scan = status.scan();
    String command = "intarsia scan " + version;
    if (scan == null) {
      return new Mark(
          "scan",
          isDefault ? Level.WARNING : Level.QUIET,
          "not scanned",
          version + " has not been checked for known vulnerabilities.",
          null,
          List.of(new Command("To scan it", command)));
    }
    String detail = findings(scan, examples);
    VersionStatus.Fixable fixable = scan.fixable();
    if (fixable.total() > 0) {
      Step list = new Command("To list them", command + " --ignore-unfixed");

      return new Mark(
          "scan",
          fixable.critical() + fixable.high() > 0 ? Level.PROBLEM : Level.WARNING,
          fixable.total() + " fixable: " + severities(fixable, SEVERITIES_IN_A_MARK),
          detail,
          scan.by(),
          Stream.concat(Stream.of(list), fixes.stream()).toList());
    }
    if (!scan.isComplete()) {
      Step step = new Command("To see what is missing", command);
      return new Mark("scan", Level.WARNING, "scan incomplete", detail, scan.by(), List.of(step));
    }
    String text = scan.findings() == 0 ? "clean" : "nothing to fix";
    return new Mark("scan", Level.QUIET, text, detail, scan.by(), List.of());
  }

  private String findings(VersionStatus.Scan scan, List<String> examples) {
    String found = Counts.text(scan.findings(), "known vulnerability", "known vulnerabilities");
    String text = "The scan of " + version + " found " + found + ".";
    if (scan.fixable().total() > 0) {
      text += " Fixable: " + severities(scan.fixable(), Integer.MAX_VALUE) + ".";
      text += examples.isEmpty() ? "" : " Most urgent: " + String.join("; ", examples) + ".";
    } else if (scan.findings() > 0) {
      text += " The advisories list no fixes.";
    }
    return scan.isComplete() ? text : text + " It could not examine everything.";
  }

  /** The counts of the highest severities, such as {@code 2 critical, 5 high}. */
  private static String severities(VersionStatus.Fixable fixable, int limit) {
    return StatusReport.bySeverity(fixable).stream()
        .filter(each -> each.getValue() > 0)
        .limit(limit)
        .map(each -> each.getValue() + " " + each.getKey().replace("unknown", "unrated"))
        .collect(Collectors.joining(", "));
  }

  Mark boot() {
    VersionStatus.Boot boot = status.boot();
    Command test = new Command("To test it", "intarsia test-boot " + version);
    if (boot == null) {
      return new Mark(
          "boot",
          Level.QUIET,
          "no boot test",
          version + " has not been booted in a test.",
          null,
          List.of(test));
    }
    String detail =
        "The boot test of "
            + version
            + " "
            + StatusReport.text(boot).replaceFirst("^unknown", "was inconclusive")
            + ".";
    return switch (boot.result()) {
      case FAILED ->
          new Mark(
              "boot",
              Level.PROBLEM,
              "boot test failed",
              detail,
              boot.by(),
              List.of(inspect(), test));
      case UNKNOWN ->
          new Mark(
              "boot", Level.WARNING, "boot test inconclusive", detail, boot.by(), List.of(test));
      case PASSED ->
          boot.failedServices().isEmpty()
              ? new Mark("boot", Level.PASSED, "boots", detail, boot.by(), List.of())
              : new Mark(
                  "boot",
                  Level.WARNING,
                  "boots, "
                      + Counts.text(boot.failedServices().size(), "service fails", "services fail"),
                  detail,
                  boot.by(),
                  List.of(inspect()));
    };
  }
}
