package io.intarsia.packages.order;

import java.util.ArrayList;
import java.util.List;

/** Versions of Ruby's gems: {@code 1.2.3.rc1}; a part with letters makes a version older. */
public final class RubyOrder {
  private RubyOrder() {}

  public static int compare(String a, String b) {
    List<String> first = segments(a);
    List<String> second = segments(b);
    for (int i = 0; i < Math.max(first.size(), second.size()); i++) {
      String x = i < first.size() ? first.get(i) : "0";
      String y = i < second.size() ? second.get(i) : "0";
      boolean isNumber = Digits.isDigit(x.charAt(0));
      int result = Boolean.compare(isNumber, Digits.isDigit(y.charAt(0)));
      if (result == 0) {
        result = isNumber ? Digits.compare(x, y) : x.compareTo(y);
      }
      if (result != 0) {
        return result;
      }
    }
    return 0;
  }

  /** Runs of digits and of letters, without zeros at the end of the numbers before a letter. */
  private static List<String> segments(String version) {
    String text = version.replace("-", ".pre.");
    List<String> segments = new ArrayList<>();
    boolean inNumbers = true;
    int at = 0;
    while (at < text.length()) {
      boolean isNumber = Digits.isDigit(text.charAt(at));
      int end = RpmOrder.end(text, at, isNumber);
      if (end == at) {
        at++;
        continue;
      }
      if (!isNumber && inNumbers) {
        trim(segments);
        inNumbers = false;
      }
      segments.add(text.substring(at, end));
      at = end;
    }
    trim(segments);
    return segments;
  }

  private static void trim(List<String> segments) {
    while (!segments.isEmpty() && Digits.withoutZeros(segments.getLast()).isEmpty()) {
      segments.removeLast();
    }
  }
}
