package io.intarsia.packages.order;

import java.util.Comparator;
import java.util.List;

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

  /** Compares numbers by value and words as text; a number is newer than a word. */
  static int compareSegments(String a, String b) {
    return isNumber(a) != isNumber(b)
        ? Boolean.compare(isNumber(a), isNumber(b))
        : isNumber(a) ? compare(a, b) : a.compareTo(b);
  }

  /** Compares segment by segment; missing segments count as 0. */
  static int comparePadded(List<String> a, List<String> b, Comparator<String> order) {
    int result = 0;
    for (int i = 0; result == 0 && i < Math.max(a.size(), b.size()); i++) {
      result = order.compare(i < a.size() ? a.get(i) : "0", i < b.size() ? b.get(i) : "0");
    }
    return result;
  }

  static String withoutZeros(String digits) {
    int start = 0;
    while (start < digits.length() && digits.charAt(start) == '0') {
      start++;
    }
    return digits.substring(start);
  }
}
