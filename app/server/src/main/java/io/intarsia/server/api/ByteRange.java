package io.intarsia.server.api;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A requested byte range (RFC 9110, section 14.1.2).
 *
 * @param from the first byte
 * @param to the end, exclusive; equal to {@code from} if the range is unsatisfiable
 */
public record ByteRange(long from, long to) {
  private static final Pattern ONE = Pattern.compile("bytes=(\\d{0,18})-(\\d{0,18})");

  /**
   * Parses a Range header.
   *
   * @return null to send everything; unsupported headers are ignored
   */
  public static @Nullable ByteRange asked(String header, long size) {
    Matcher range = ONE.matcher(header);
    if (!range.matches() || header.equals("bytes=-")) {
      return null;
    }
    if (range.group(1).isEmpty()) {
      return new ByteRange(Math.max(0, size - Long.parseLong(range.group(2))), size);
    }
    long from = Long.parseLong(range.group(1));
    long last = range.group(2).isEmpty() ? Long.MAX_VALUE - 1 : Long.parseLong(range.group(2));
    if (last < from) {
      return null;
    }
    return from < size ? new ByteRange(from, Math.min(size, last + 1)) : new ByteRange(from, from);
  }

  /** Whether the range is unsatisfiable. */
  public boolean isEmpty() {
    return from == to;
  }
}
