package io.intarsia.command.notify;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One thing that needs attention.
 *
 * @param cause identifies it among those of its kind; stable for as long as it lasts
 * @param subject what it is about, such as a VM or a version
 * @param text what is wrong with the subject; includes untrusted text from users and images
 * @param page the path segments of the page with details
 * @param command a suggested command; see the server's {@code Invocation}
 * @param host the VM host on which the command must run; empty for other commands
 */
public record Alert(
    Kind kind,
    String cause,
    String subject,
    String text,
    List<String> page,
    String command,
    String host) {

  public Alert(
      Kind kind, String cause, String subject, String text, List<String> page, String command) {
    this(kind, cause, subject, text, page, command, "");
  }

  /** The kinds of alert, most severe first. */
  public enum Kind {
    UNREADABLE("Part of the library cannot be read", "Parts of the library cannot be read"),
    DAMAGE("Damage was found", "Damage was found"),
    BACKUP("1 VM has a backup problem", "%s VMs have backup problems"),
    NIGHTLY("The nightly job needs attention", "The nightly job needs attention on %s hosts"),
    DISK("The disk is running out of space", "The disk is running out of space"),
    NODE("1 node or server is not responding", "%s nodes or servers are not responding"),
    COMMIT("1 node has an overdue commit", "%s nodes have overdue commits"),
    JOURNAL(
        "1 live image has a problem with its journal",
        "%s live images have problems with their journals"),
    JOB("1 scheduled job failed", "%s scheduled jobs failed"),
    NOTIFY("Notifications have stopped", "Notifications have stopped"),
    PATCH("1 image could not be patched", "%s images could not be patched"),
    PATCH_TIMER("Patching has stopped", "Patching has stopped on %s hosts"),
    SCAN("A scan has findings", "%s scans have findings"),
    OUTDATED("1 image has an outdated base image", "%s images have an outdated base image"),
    /** It needs no attention, so it appears only in notifications. */
    PATCHED("Images were patched", "Images were patched");

    private final String one;
    private final String several;

    Kind(String one, String several) {
      this.one = one;
      this.several = several;
    }

    /** The heading for this number of alerts. */
    public String headline(int count) {
      return count == 1 ? one : several.replace("%s", String.format(Locale.ROOT, "%,d", count));
    }

    /** Its name in URLs, messages and files. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether data is lost or at risk, or work has stopped. */
    public boolean isUrgent() {
      return this != PATCH && this != SCAN && this != OUTDATED && this != PATCHED;
    }
  }

  public Alert withCommand(String other) {
    return new Alert(kind, cause, subject, text, page, other, host);
  }

  /** A key that is unique among all alerts. */
  public String key() {
    return kind.word() + " " + cause;
  }

  /** Groups alerts by kind, keeping their order. */
  public static Map<Kind, List<Alert>> byKind(List<Alert> alerts) {
    return alerts.stream()
        .collect(
            Collectors.groupingBy(
                Alert::kind, () -> new EnumMap<>(Kind.class), Collectors.toList()));
  }
}
