package io.intarsia.command.report;

import io.intarsia.command.terminal.Times;
import io.intarsia.library.view.ListedFile;
import java.time.Instant;

/**
 * When a file was changed. Disks may hold any 64-bit number of seconds, RFC 3339 only has the years
 * 0 to 9999.
 */
public final class FileTime {
  private static final Instant FIRST = Instant.parse("0000-01-01T00:00:00Z");
  private static final Instant LAST = Instant.parse("9999-12-31T23:59:59Z");

  private FileTime() {}

  /** Whether RFC 3339 has the time. */
  static boolean isUsual(ListedFile file) {
    return file.mtimeSeconds() >= FIRST.getEpochSecond()
        && file.mtimeSeconds() <= LAST.getEpochSecond();
  }

  /** In RFC 3339; the nearest time that it has for others. */
  public static String standard(ListedFile file) {
    if (isUsual(file)) {
      return Instant.ofEpochSecond(file.mtimeSeconds(), file.mtimeNanos()).toString();
    }
    return (file.mtimeSeconds() < 0 ? FIRST : LAST).toString();
  }

  /** For people; seconds since 1970 as {@code date} takes them, where RFC 3339 has no time. */
  static String text(ListedFile file) {
    String text = isUsual(file) ? Times.text(standard(file)) : "@" + file.mtimeSeconds();
    return text + " ".repeat(Math.max(0, Times.WIDTH - text.length()));
  }
}
