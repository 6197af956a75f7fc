package io.intarsia.packages.order;

import java.util.List;

/**
 * Semantic versions ({@code 1.2.3-rc.1+build}), of Node's packages and Go's modules. A {@code v} or
 * {@code go} in front changes nothing, missing numbers are 0, and {@code go1.22rc1} is {@code
 * 1.22.0-rc.1}.
 */
public final class SemanticOrder {
  private SemanticOrder() {}

  public static int compare(String a, String b) {
    Parts first = Parts.of(a);
    Parts second = Parts.of(b);
    int result = compareNumbers(first.numbers, second.numbers);
    if (result != 0) {
      return result;
    }
    if (first.before.isEmpty() || second.before.isEmpty()) {
      return Boolean.compare(first.before.isEmpty(), second.before.isEmpty());
    }
    return compareIdentifiers(first.before, second.before);
  }

  /** The numbers and the pre-release identifiers, if any. */
  private record Parts(List<String> numbers, List<String> before) {
    static Parts of(String version) {
      int start = 0;
      while (start < version.length() && !Digits.isDigit(version.charAt(start))) {
        start++;
      }
      int plus = version.indexOf('+', start);
      String text = version.substring(start, plus < 0 ? version.length() : plus);
      int end = 0;
      while (end < text.length() && (Digits.isDigit(text.charAt(end)) || text.charAt(end) == '.')) {
        end++;
      }
      String rest = text.substring(end);
      return new Parts(
          List.of(text.substring(0, end).split("\\.")),
          rest.isEmpty()
              ? List.of()
              : List.of((rest.startsWith("-") ? rest.substring(1) : parted(rest)).split("\\.")));
    }

    /** Go's own {@code rc1} as {@code rc.1}. */
    private static String parted(String identifier) {
      int end = RpmOrder.end(identifier, 0, false);
      return identifier.substring(0, end) + "." + identifier.substring(end);
    }
  }

  private static int compareNumbers(List<String> a, List<String> b) {
    for (int i = 0; i < Math.max(a.size(), b.size()); i++) {
      int result = Digits.compare(i < a.size() ? a.get(i) : "", i < b.size() ? b.get(i) : "");
      if (result != 0) {
        return result;
      }
    }
    return 0;
  }

  private static int compareIdentifiers(List<String> a, List<String> b) {
    for (int i = 0; i < Math.min(a.size(), b.size()); i++) {
      String first = a.get(i);
      String second = b.get(i);
      boolean isNumber = Digits.isNumber(first);
      int result = Boolean.compare(Digits.isNumber(second), isNumber);
      if (result == 0) {
        result = isNumber ? Digits.compare(first, second) : first.compareTo(second);
      }
      if (result != 0) {
        return result;
      }
    }
    return Integer.compare(a.size(), b.size());
  }
}
