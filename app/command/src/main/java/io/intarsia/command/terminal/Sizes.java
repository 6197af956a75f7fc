package io.intarsia.command.terminal;

import io.intarsia.bytes.text.SizeText;
import picocli.CommandLine.TypeConversionException;

/** Formats sizes in IEC units, and parses them. */
public final class Sizes {
  private Sizes() {}

  /** Formats a size with {@link SizeText#of}. */
  public static String text(long bytes) {
    return SizeText.of(bytes);
  }

  /**
   * Parses {@code 65536}, {@code 64K} or {@code 64KiB}.
   *
   * @throws TypeConversionException if the size is invalid or does not fit in an int
   */
  public static int parse(String text) {
    try {
      return Math.toIntExact(parseLong(text));
    } catch (ArithmeticException e) {
      throw new TypeConversionException("the size '" + text + "' is too large");
    }
  }

  /**
   * Parses a number of bytes, {@code 20GiB} or {@code 20G} (powers of 1024), or {@code 20GB}
   * (powers of 1000).
   *
   * @throws TypeConversionException if the size is invalid
   */
  public static long parseLong(String text) {
    return Converters.parsed(() -> SizeText.parse(text));
  }
}
