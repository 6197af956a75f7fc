package io.intarsia.command.report;

import io.intarsia.catalog.PatchAttempt;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.MessageLine;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.command.terminal.Times;
import io.intarsia.library.attempt.EvidenceLog;
import io.intarsia.library.attempt.PatchEvidence;
import io.intarsia.library.attempt.PatchEvidence.ChangedPackage;
import io.intarsia.library.attempt.PatchEvidence.KnownAdvisory;
import io.intarsia.library.status.OmissionText;
import io.intarsia.packages.advisory.Severity;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints the attempts of {@code patch}, and their evidence. */
public final class AttemptReport {
  private static final int WIDTH = 9;

  private AttemptReport() {}

  public static void list(TextOutput text, List<PatchAttempt> attempts, List<String> withEvidence)
      throws IOException {
    new Columns<PatchAttempt>()
        .left("ATTEMPT", PatchAttempt::id)
        .left("TIME", each -> each.by() == null ? "" : Times.text(each.by().at()))
        .left("VERSION", AttemptReport::versions)
        .left("RESULT", each -> each.result().word())
        .left("EVIDENCE", each -> withEvidence.contains(each.id()) ? "yes" : "no")
        .left("REASON", each -> MessageLine.of(each.reason()))
        .print(text, attempts);
  }

  private static String versions(PatchAttempt attempt) {
    return attempt.from() + (attempt.to() == null ? "" : " -> " + attempt.to());
  }

  /** The programs' output comes last, so that an error stays on the screen. */
  public static void text(TextOutput text, PatchAttempt attempt, @Nullable PatchEvidence evidence)
      throws IOException {
    RecordAuthor by = attempt.by();
    text.line("attempt " + attempt.id());
    if (by != null) {
      text.pair(WIDTH, "time", MessageLine.of(Times.withZone(by.at()) + " by " + by.name()));
    }
    text.pair(WIDTH, "version", versions(attempt));
    text.pair(WIDTH, "result", attempt.result().word());
    if (!attempt.reason().isEmpty()) {
      text.pair(WIDTH, "reason", MessageLine.of(attempt.reason()));
    }
    if (!attempt.omissions().isEmpty()) {
      text.pair(WIDTH, "left out", MessageLine.of(OmissionText.of(attempt.omissions())));
    }
    if (evidence == null) {
      text.pair(WIDTH, "evidence", "none; it changed nothing, or its evidence has been removed");
      return;
    }
    for (String note : evidence.notes()) {
      text.pair(WIDTH, "note", MessageLine.of(note));
    }
    section(text, "Changed packages", evidence.packages().stream().map(AttemptReport::line));
    section(text, "New default configuration files", evidence.newDefaults().stream());
    section(text, "Changed by scripts", evidence.scriptChanges().stream());
    section(
        text,
        "Advisories, counted by source package (--json lists them)",
        Stream.concat(
            counts("fixed", evidence.fixed()), counts("remaining", evidence.remaining())));
    section(text, "Console", lines(evidence.console()));
    section(text, "Package manager and --run", lines(evidence.output()));
    section(text, "Test", lines(evidence.testOutput()));
  }

  private static String line(ChangedPackage change) {
    return "%s %s -> %s"
        .formatted(
            change.name(),
            Objects.requireNonNullElse(change.from(), "(none)"),
            Objects.requireNonNullElse(change.to(), "(removed)"));
  }

  /** A list would bury the logs, since a distribution has thousands of advisories without a fix. */
  private static Stream<String> counts(String what, List<KnownAdvisory> advisories) {
    if (advisories.isEmpty()) {
      return Stream.empty();
    }
    StringJoiner severities = new StringJoiner(", ", " (", ")").setEmptyValue("");
    for (Severity severity : List.of(Severity.values()).reversed()) {
      String name = severity.name().toLowerCase(Locale.ROOT);
      long count = advisories.stream().filter(each -> each.severity().equals(name)).count();
      if (count > 0) {
        severities.add(count + " " + name);
      }
    }
    return Stream.of(advisories.size() + " " + what + severities);
  }

  private static Stream<String> lines(EvidenceLog log) {
    return log.text().replace('\t', ' ').lines();
  }

  /** The indentation keeps a guest's lines from passing for headings. */
  private static void section(TextOutput text, String heading, Stream<String> lines)
      throws IOException {
    List<String> all = lines.toList();
    if (!all.isEmpty()) {
      text.line().line(heading + ":");
      for (String line : all) {
        text.line("  " + MessageLine.printable(line));
      }
    }
  }
}
