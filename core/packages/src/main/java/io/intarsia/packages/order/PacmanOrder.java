package io.intarsia.packages.order;

/** Versions of pacman's packages: {@code [epoch:]version[-release]}, as vercmp(8) orders them. */
public final class PacmanOrder {
  private PacmanOrder() {}

  public static int compare(String a, String b) {
    ReleasedVersion first = ReleasedVersion.of(a);
    ReleasedVersion second = ReleasedVersion.of(b);
    int result = Digits.compare(first.epoch(), second.epoch());
    if (result == 0) {
      result = compareParts(first.version(), second.version());
    }
    String release = first.release();
    String other = second.release();
    return result != 0 || release == null || other == null ? result : compareParts(release, other);
  }

  private static int compareParts(String a, String b) {
    int i = 0;
    int j = 0;
    while (i < a.length() && j < b.length()) {
      int startA = skipSeparators(a, i);
      int startB = skipSeparators(b, j);
      if (startA == a.length() || startB == b.length()) {
        i = startA;
        j = startB;
        break;
      }
      if (startA - i != startB - j) {
        return Integer.compare(startA - i, startB - j);
      }
      boolean isNumber = Digits.isDigit(a.charAt(startA));
      i = RpmOrder.end(a, startA, isNumber);
      j = RpmOrder.end(b, startB, isNumber);
      if (j == startB) {
        return isNumber ? 1 : -1;
      }
      String first = a.substring(startA, i);
      String second = b.substring(startB, j);
      int result = isNumber ? Digits.compare(first, second) : first.compareTo(second);
      if (result != 0) {
        return result;
      }
    }
    return compareRest(a.substring(i), b.substring(j));
  }

  /** Letters at the end make a version older ({@code 1.0rc}), anything else newer. */
  private static int compareRest(String a, String b) {
    if (a.isEmpty() && b.isEmpty()) {
      return 0;
    }
    return (a.isEmpty() && !startsWithLetter(b)) || startsWithLetter(a) ? -1 : 1;
  }

  private static boolean startsWithLetter(String text) {
    return !text.isEmpty() && Digits.isLetter(text.charAt(0));
  }

  private static int skipSeparators(String text, int from) {
    int at = from;
    while (at < text.length()
        && !Digits.isDigit(text.charAt(at))
        && !Digits.isLetter(text.charAt(at))) {
      at++;
    }
    return at;
  }
}
