package io.intarsia.packages.order;

/**
 * Versions of RPM packages: {@code [epoch:]version[-release]}. A release is compared only where
 * both versions are the same; none is before any.
 */
public final class RpmOrder {
  private RpmOrder() {}

  public static int compare(String a, String b) {
    ReleasedVersion first = ReleasedVersion.of(a);
    ReleasedVersion second = ReleasedVersion.of(b);
    int result = Digits.compare(first.epoch(), second.epoch());
    if (result == 0) {
      result = compareParts(first.version(), second.version());
    }
    if (result != 0) {
      return result;
    }
    String release = first.release();
    String other = second.release();
    return release == null || other == null
        ? Boolean.compare(release != null, other != null)
        : compareParts(release, other);
  }

  /** Compares runs of digits and of letters, one after the other; what separates them is alike. */
  static int compareParts(String a, String b) {
    int i = 0;
    int j = 0;
    while (true) {
      i = skipSeparators(a, i);
      j = skipSeparators(b, j);
      char signA = i < a.length() ? a.charAt(i) : 0;
      char signB = j < b.length() ? b.charAt(j) : 0;
      if (signA == signB && (signA == '~' || signA == '^')) {
        i++;
        j++;
        continue;
      }
      if (signA == '~' || signB == '~') {
        return signA == '~' ? -1 : 1;
      }
      if (signA == '^' || signB == '^') {
        return caret(signA, signB);
      }
      if (signA == 0 || signB == 0) {
        return Boolean.compare(signA != 0, signB != 0);
      }
      int endA = end(a, i, Digits.isDigit(signA));
      int endB = end(b, j, Digits.isDigit(signA));
      if (endB == j) {
        return Digits.isDigit(signA) ? 1 : -1;
      }
      String first = a.substring(i, endA);
      String second = b.substring(j, endB);
      int result = Digits.isDigit(signA) ? Digits.compare(first, second) : first.compareTo(second);
      if (result != 0) {
        return result;
      }
      i = endA;
      j = endB;
    }
  }

  /** A caret is after the end and before anything else. */
  private static int caret(char signA, char signB) {
    if (signA == '^') {
      return signB == 0 ? 1 : -1;
    }
    return signA == 0 ? -1 : 1;
  }

  private static int skipSeparators(String text, int from) {
    int at = from;
    while (at < text.length() && !isMeant(text.charAt(at))) {
      at++;
    }
    return at;
  }

  private static boolean isMeant(char c) {
    return Digits.isDigit(c) || Digits.isLetter(c) || c == '~' || c == '^';
  }

  static int end(String text, int from, boolean digits) {
    int at = from;
    while (at < text.length()
        && (digits ? Digits.isDigit(text.charAt(at)) : Digits.isLetter(text.charAt(at)))) {
      at++;
    }
    return at;
  }
}
