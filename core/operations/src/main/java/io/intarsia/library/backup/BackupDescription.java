package io.intarsia.library.backup;

import io.intarsia.library.history.VersionSummary;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes and parses the message of a backup's version. The wording is a stored format on which
 * retention depends, so it must not change: a new fact belongs in a field of {@code backup.xml}.
 * Specified in docs/internals/formats/backup.md.
 *
 * @param vm the VM's name at the time
 * @param consistency null if unknown
 * @param comment what the user added; may be empty
 */
public record BackupDescription(
    String vm, @Nullable Consistency consistency, boolean isManual, String comment) {

  public enum Consistency {
    OFF("off", "while it was off"),
    FROZEN("frozen", "with frozen file systems"),
    /** Crash-consistent: the guest replays its journals when it boots. */
    CRASH("crash", "crash-consistent (file systems not frozen)"),
    /** The VM had a saved state, so its file systems were still mounted. */
    SAVED("crash", "crash-consistent (the VM has a saved state)");

    private final String key;
    private final String description;

    Consistency(String key, String description) {
      this.key = key;
      this.description = description;
    }

    /** The value that is stored in fields, and printed in JSON. */
    public String key() {
      return key;
    }

    public String description() {
      return description;
    }
  }

  private static final String PREFIX = "backup of the VM ";
  private static final String MANUAL = ", manual";
  private static final Map<String, Consistency> BY_WORDING =
      Stream.of(Consistency.values())
          .collect(Collectors.toMap(Consistency::description, each -> each));

  /** The exact wordings come first, because only they delimit a name with commas or colons. */
  private static final List<Pattern> FORMS =
      List.of(
          form(
              BY_WORDING.keySet().stream()
                  .map(Pattern::quote)
                  .collect(Collectors.joining("|", ", (", ")"))),
          form("(?:, ([^:]*?))??"));

  private static Pattern form(String consistency) {
    return Pattern.compile(
        PREFIX + "(.{1,255}?)" + consistency + "(" + MANUAL + ")?(?:: (.*))?", Pattern.DOTALL);
  }

  /** Empty if the message is not that of a backup. */
  public static Optional<BackupDescription> parse(@Nullable String message) {
    for (Pattern form : FORMS) {
      Matcher parts = form.matcher(Objects.requireNonNullElse(message, ""));
      if (parts.matches()) {
        return Optional.of(
            new BackupDescription(
                parts.group(1),
                BY_WORDING.get(Objects.requireNonNullElse(parts.group(2), "")),
                parts.group(3) != null,
                Objects.requireNonNullElse(parts.group(4), "")));
      }
    }
    return Optional.empty();
  }

  public static boolean isBackup(@Nullable String message) {
    return parse(message).isPresent();
  }

  /** Whether the message is that of a backup of a VM with this name. */
  public static boolean isBackupOf(String vm, @Nullable String message) {
    return parse(message).filter(backup -> backup.vm.equals(vm)).isPresent();
  }

  public static boolean isManualBackup(VersionSummary version) {
    return parse(version.message()).filter(BackupDescription::isManual).isPresent();
  }

  /** The {@link Consistency#key} of a version; null if it is unknown. */
  public static @Nullable String consistencyKey(VersionSummary version) {
    return parse(version.message())
        .map(BackupDescription::consistency)
        .map(Consistency::key)
        .orElse(null);
  }

  public String message() {
    return PREFIX
        + vm
        + (consistency == null ? "" : ", " + consistency.description())
        + (isManual ? MANUAL : "")
        + (comment.isEmpty() ? "" : ": " + comment);
  }
}
