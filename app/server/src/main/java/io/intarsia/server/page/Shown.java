package io.intarsia.server.page;

import io.intarsia.bytes.text.ControlCharacters;
import io.intarsia.bytes.text.SizeText;
import io.intarsia.command.report.FileReport;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.backup.BackupDescription;
import io.intarsia.library.history.LogEntry;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats values for display in templates. */
public final class Shown {
  private static final int MAX_MESSAGE_LENGTH = 80;
  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

  private Shown() {}

  /** A number of bytes, such as {@code 1.5 KiB}. */
  public static String size(long bytes) {
    return SizeText.of(bytes);
  }

  /** With thousands separators. */
  public static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  /** Formats an RFC 3339 time to the minute, in UTC. */
  public static String time(String time) {
    return time.length() < 16
        ? time
        : time.substring(0, 10) + " " + time.substring(11, 16) + " UTC";
  }

  /** The date of an RFC 3339 time, in UTC. */
  public static String day(String time) {
    return time.length() < 10 ? time : time.substring(0, 10);
  }

  /** Formats seconds since the epoch. Images may contain any value. */
  public static String time(long seconds) {
    try {
      String text = MINUTE.format(Instant.ofEpochSecond(seconds));
      return text.length() == 16 ? text + " UTC" : "@" + seconds;
    } catch (DateTimeException e) {
      return "@" + seconds;
    }
  }

  /** Such as {@code 3 min 12 s}. */
  public static String duration(Duration time) {
    long seconds = time.toSeconds();
    if (seconds < 60) {
      return seconds + " s";
    }
    return seconds < 3600
        ? seconds / 60 + " min " + seconds % 60 + " s"
        : seconds / 3600 + " h " + seconds / 60 % 60 + " min";
  }

  /**
   * Formats a name or line from an image. Invisible characters, such as control characters and
   * bidirectional marks, and invalid UTF-8 are replaced by numeric escapes.
   */
  public static String name(String text) {
    StringBuilder shown = new StringBuilder(text.length());
    text.codePoints()
        .forEach(point -> {
          if (point >= 0xDC80 && point <= 0xDCFF) {
            shown.append(String.format("\\x%02X", point - 0xDC00));
          } else if (isVisible(point)) {
            shown.appendCodePoint(point);
          } else {
            shown.append(point < 0x100 ? String.format("\\x%02X", point) : "\\u" + hex(point));
          }
        });
    return shown.toString();
  }

  /** Keeps line breaks and tabs, and replaces other control characters by numeric escapes. */
  public static String text(String text) {
    return ControlCharacters.replace(
        text,
        point -> {
          String one = Character.toString(point);
          return "\n\r\t".contains(one) ? one : name(one);
        });
  }

  /** The start of a message's first line, for a table. */
  public static String start(String message) {
    String line = message.strip().lines().findFirst().orElse("");
    int length = Math.min(MAX_MESSAGE_LENGTH, line.codePointCount(0, line.length()));
    String start = line.substring(0, line.offsetByCodePoints(0, length));
    return start.equals(message.strip()) ? start : start + "…";
  }

  private static String hex(int point) {
    return String.format("{%04X}", point);
  }

  private static boolean isVisible(int point) {
    return switch (Character.getType(point)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.SURROGATE ->
          false;
      default -> true;
    };
  }

  /** Describes the stored consistency of a backup. */
  public static String consistency(String key) {
    return switch (key) {
      case "off" -> "VM was shut down";
      case "frozen" -> "file systems frozen";
      case "crash" -> "crash-consistent";
      default -> name(key);
    };
  }

  /** The action of a log entry. The log records a backup as a check-in. */
  public static String action(LogEntry entry) {
    boolean isBackup = BackupDescription.isBackup(entry.detail());
    return isBackup && entry.action().equals("checkin") ? "backup" : entry.action();
  }

  /** Type and permissions as {@code ls} writes them, such as {@code drwxr-xr-x}. */
  public static String mode(FileType type, int mode) {
    return FileReport.modeLetters(type, mode);
  }
}
