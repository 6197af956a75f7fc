package io.intarsia.packages.order;

/** Numbers of any length, as text. */
final class Digits {
  private Digits() {}

  static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  static boolean isLetter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
  }

  /** Whether a text is a number: at least one digit, and nothing else. */
  static boolean isNumber(String text) {
    return !text.isEmpty() && end(text, 0) == text.length();
  }

  /** Where the digits end that begin at a position. */
  static int end(String text, int from) {
    int end = from;
    while (end < text.length() && isDigit(text.charAt(end))) {
      end++;
    }
    return end;
  }

  /** Compares two runs of digits by their value; an empty one is 0. */
  static int compare(String a, String b) {
    String first = withoutZeros(a);
    String second = withoutZeros(b);
    return first.length() == second.length()
        ? first.compareTo(second)
        : Integer.compare(first.length(), second.length());
  }

  static String withoutZeros(String digits) {
    int start = 0;
    while (start < digits.length() && digits.charAt(start) == '0') {
      start++;
    }
    return digits.substring(start);
  }
}
