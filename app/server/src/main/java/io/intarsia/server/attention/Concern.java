package io.intarsia.server.attention;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One thing that needs attention.
 *
 * @param cause tells it from others of its kind, and stays the same as long as it lasts
 * @param subject what it is about, such as a VM or a version
 * @param text what is wrong with the subject. Parts of it come from users and from images
 * @param page the parts of the address of the page that says more
 * @param command that helps
 */
public record Concern(
    Kind kind, String cause, String subject, String text, List<String> page, String command) {

  /** The kinds of concerns, the worst first. */
  public enum Kind {
    UNREADABLE("Part of the library cannot be read", "Parts of the library cannot be read"),
    DAMAGE("Damage was found", "Damage was found"),
    BACKUP("1 VM has no good backup", "%s VMs have no good backup"),
    DISK("The disk is running out of space", "The disk is running out of space"),
    NODE("1 node or server is not responding", "%s nodes or servers are not responding"),
    JOB("1 scheduled job failed", "%s scheduled jobs failed"),
    SCAN("A scan has findings", "%s scans have findings"),
    OUTDATED("1 image has an outdated parent", "%s images have an outdated parent");

    private final String one;
    private final String several;

    Kind(String one, String several) {
      this.one = one;
      this.several = several;
    }

    /** Sums up so many concerns of this kind. */
    public String headline(int count) {
      return count == 1 ? one : several.replace("%s", String.format(Locale.ROOT, "%,d", count));
    }

    /** Its name in addresses, messages and files. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Whether data is lost or at risk, or work has stopped. */
    public boolean isUrgent() {
      return this != SCAN && this != OUTDATED;
    }
  }

  /** Tells it from all other concerns. */
  public String key() {
    return kind.word() + " " + cause;
  }

  /** Sorts concerns by their kinds, and keeps the order within each. */
  public static Map<Kind, List<Concern>> byKind(List<Concern> concerns) {
    return concerns.stream()
        .collect(
            Collectors.groupingBy(
                Concern::kind, () -> new EnumMap<>(Kind.class), Collectors.toList()));
  }
}
