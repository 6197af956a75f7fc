package io.intarsia.bytes.text;

/** Formats and parses human-readable sizes in IEC units. */
public final class SizeText {
  private static final String UNITS = "KMGTPE";

  private SizeText() {}

  /** Such as {@code 0 B}, {@code 1.5 KiB}, {@code 560 MiB}: three digits at most after rounding. */
  public static String of(long bytes) {
    if (bytes < 1024) {
      return bytes + " B";
    }
    double value = bytes;
    int unit = -1;
    while (value >= 999.5 && unit < UNITS.length() - 1) {
      value /= 1024;
      unit++;
    }
    // One digit after the point below 10, none from there.
    long tenths = Math.round(value * 10);
    String number =
        tenths < 100 ? tenths / 10 + "." + tenths % 10 : Long.toString(Math.round(value));
    return number + " " + UNITS.charAt(unit) + "iB";
  }

  /**
   * Parses {@code 20GiB}, {@code 20G} (the same), {@code 20GB} (decimal) or plain bytes.
   *
   * @throws IllegalArgumentException with a message for the user
   */
  public static long parse(String text) {
    int end = 0;
    while (end < text.length() && Character.isDigit(text.charAt(end))) {
      end++;
    }
    String rest = text.substring(end).replaceFirst("^k", "K"); // the SI prefix is lower case
    int unit = rest.isEmpty() ? -1 : UNITS.indexOf(rest.charAt(0));
    boolean isDecimal = unit >= 0 && rest.length() == 2 && rest.endsWith("B");
    boolean isSize =
        unit < 0
            ? rest.isEmpty() || rest.equals("B")
            : isDecimal || rest.length() == 1 || rest.endsWith("iB");
    if (!isSize || rest.length() > 3) {
      throw invalid(text);
    }
    try {
      long factor = 1;
      for (int i = 0; i <= unit; i++) {
        factor *= isDecimal ? 1000 : 1024;
      }
      return Math.multiplyExact(Long.parseLong(text.substring(0, end)), factor);
    } catch (NumberFormatException | ArithmeticException e) {
      throw invalid(text);
    }
  }

  private static IllegalArgumentException invalid(String text) {
    return new IllegalArgumentException(
        "invalid size '" + text + "': expected a value such as 64KiB");
  }
}
