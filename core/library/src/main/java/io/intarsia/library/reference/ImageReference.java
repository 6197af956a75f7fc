package io.intarsia.library.reference;

import io.intarsia.library.error.LibraryException;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/**
 * {@code NAME}, {@code NAME@VERSION}, {@code NAME@latest} or {@code NAME@2026-12-01}.
 *
 * @param version from 1, or null
 * @param lastDay means the newest version that was checked in up to the end of that day in UTC;
 *     {@link LocalDate#MAX} for the newest of all. Null, as {@code version}, for the default
 *     version
 */
public record ImageReference(String name, @Nullable Integer version, @Nullable LocalDate lastDay) {
  private static final int MAX_NAME_LENGTH = 200;
  private static final String LATEST = "latest";

  /** A version by its number, or the default version. */
  public ImageReference(String name, @Nullable Integer version) {
    this(name, version, null);
  }

  /**
   * Parses a reference.
   *
   * @throws LibraryException when it is none; the message says what is allowed
   */
  public static ImageReference parse(String text) throws LibraryException {
    int at = text.indexOf('@');
    if (at < 0) {
      checkName(text);
      return new ImageReference(text, null);
    }
    String name = text.substring(0, at);
    checkName(name);
    String version = text.substring(at + 1);
    LocalDate lastDay = version.equals(LATEST) ? LocalDate.MAX : parseDay(version);
    return lastDay == null
        ? new ImageReference(name, parseVersion(text, version))
        : new ImageReference(name, null, lastDay);
  }

  private static @Nullable LocalDate parseDay(String text) {
    try {
      return text.length() == "2026-12-01".length() ? LocalDate.parse(text) : null;
    } catch (DateTimeParseException e) {
      return null;
    }
  }

  /** Whether a version is named at all, by number or by time. */
  public boolean hasVersion() {
    return version != null || lastDay != null;
  }

  private static int parseVersion(String text, String digits) throws LibraryException {
    try {
      int version = Integer.parseInt(digits);
      if (version >= 1 && digits.charAt(0) != '+') {
        return version;
      }
    } catch (NumberFormatException e) {
      // said below
    }
    throw new LibraryException(
        "invalid version in '"
            + text
            + "': expected a positive number, 'latest' or a date, as in NAME@3 or NAME@2026-12-01");
  }

  /**
   * Checks a name: letters, digits, {@code . _ -}, up to 200, the first a letter or digit.
   *
   * @throws LibraryException when it is not allowed
   */
  public static void checkName(String name) throws LibraryException {
    boolean good =
        !name.isEmpty() && name.length() <= MAX_NAME_LENGTH && isAlphanumeric(name.charAt(0));
    for (int i = 0; good && i < name.length(); i++) {
      char c = name.charAt(i);
      good = isAlphanumeric(c) || c == '.' || c == '_' || c == '-';
    }
    if (!good) {
      throw new LibraryException(
          "invalid image name '"
              + name
              + "': use up to 200 letters, digits, '.', '_' and '-', starting with a letter or digit");
    }
  }

  private static boolean isAlphanumeric(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
  }

  @Override
  public String toString() {
    if (lastDay != null) {
      return name + "@" + (lastDay.equals(LocalDate.MAX) ? LATEST : lastDay);
    }
    return version == null ? name : name + "@" + version;
  }
}
