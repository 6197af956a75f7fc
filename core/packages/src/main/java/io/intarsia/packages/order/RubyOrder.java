package io.intarsia.packages.order;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Versions of Ruby's gems: {@code 1.2.3.rc1}; a part with letters makes a version older. */
public final class RubyOrder {
  private static final Pattern SEGMENT = Pattern.compile("[0-9]+|[a-zA-Z]+");

  private RubyOrder() {}

  public static int compare(String a, String b) {
    return Digits.comparePadded(segments(a), segments(b), Digits::compareSegments);
  }

  /** Runs of digits and of letters, without zeros at the end of the numbers before a letter. */
  private static List<String> segments(String version) {
    Matcher segment = SEGMENT.matcher(version.replace("-", ".pre."));
    List<String> segments = new ArrayList<>();
    boolean inNumbers = true;
    while (segment.find()) {
      if (inNumbers && !Digits.isNumber(segment.group())) {
        trim(segments);
        inNumbers = false;
      }
      segments.add(segment.group());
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
