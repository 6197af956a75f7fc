package io.intarsia.command.notify;

import io.intarsia.command.terminal.MessageLine;
import io.intarsia.library.backup.NightlyRun;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One notification.
 *
 * @param alerts the new alerts; empty for a test
 * @param link the URL of the web UI, or null
 * @param reached the e-mail addresses that already have this message
 * @param summary replaces the alerts in a message from the nightly job
 */
public record Message(
    List<Alert> alerts, @Nullable String link, Set<String> reached, @Nullable RunSummary summary) {
  /** The limit for each kind; the start page shows the rest. */
  private static final int MAX_PER_KIND = 10;

  public Message(List<Alert> alerts, @Nullable String link, Set<String> reached) {
    this(alerts, link, reached, null);
  }

  /**
   * The summary of a run of the nightly job.
   *
   * @param warnings those of its VMs
   * @param isRecorded whether the store has the run
   */
  public static Message of(NightlyRun run, List<String> warnings, boolean isRecorded) {
    return new Message(List.of(), null, Set.of(), new RunSummary(run, warnings, isRecorded));
  }

  public boolean isTest() {
    return alerts.isEmpty() && summary == null;
  }

  /** A one-line title without user-supplied text. */
  String title() {
    if (summary != null) {
      return summary.title();
    }
    return "Intarsia: "
        + (isTest()
            ? "Test notification"
            : Alert.byKind(alerts).entrySet().stream()
                .map(kind -> kind.getKey().headline(kind.getValue().size()))
                .collect(Collectors.joining(". ")));
  }

  /** The plain-text body. */
  String text() {
    if (summary != null) {
      return summary.text();
    }
    StringBuilder text =
        new StringBuilder(
            isTest() ? "This is a test. Intarsia will send its notifications here.\n\n" : "");
    Alert.byKind(alerts)
        .forEach((kind, all) -> {
          text.append(kind.headline(all.size())).append(":\n");
          for (Alert each : all.subList(0, Math.min(MAX_PER_KIND, all.size()))) {
            text.append("- ")
                .append(MessageLine.of(each.subject() + " " + each.text()))
                .append('\n');
            text.append("  ").append(MessageLine.of(each.command())).append('\n');
          }
          text.append(
              all.size() > MAX_PER_KIND
                  ? "- and " + (all.size() - MAX_PER_KIND) + " more; the web UI lists all\n\n"
                  : "\n");
        });
    return text.toString().strip() + "\n";
  }

  /** The body of an e-mail. Unlike a chat message, it may quote logs. */
  String mailText() {
    return summary == null ? text() : text() + summary.logs();
  }

  /** The URL of a page, or null. Image names need no encoding. */
  @Nullable String address(List<String> page) {
    return link == null ? null : link.replaceFirst("/+$", "") + "/" + String.join("/", page);
  }
}
