package io.intarsia.command.terminal;

import io.intarsia.bytes.SizeText;
import picocli.CommandLine.TypeConversionException;

/** Sizes for people: IEC units. */
public final class Sizes {
  private Sizes() {}

  /** As {@link SizeText#of} writes them. */
  public static String text(long bytes) {
    return SizeText.of(bytes);
  }

  /**
   * Reads {@code 65536}, {@code 64K} or {@code 64KiB}.
   *
   * @throws TypeConversionException if it is no size, or too large for a number of 32 bits
   */
  public static int parse(String text) {
    try {
      return Math.toIntExact(parseLong(text));
    } catch (ArithmeticException e) {
      throw new TypeConversionException("'" + text + "' is too large");
    }
  }

  /**
   * Reads {@code 20GiB}, {@code 20G} for the same, {@code 20GB} with powers of 1000, or a number of
   * bytes.
   *
   * @throws TypeConversionException if it is no size
   */
  public static long parseLong(String text) {
    try {
      return SizeText.parse(text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }
}
