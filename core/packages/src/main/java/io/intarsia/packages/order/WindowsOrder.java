package io.intarsia.packages.order;

import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Versions of Windows programs, which follow no rule. Numbers are compared by value, missing ones
 * count as 0, and a word marks a prerelease.
 */
public final class WindowsOrder {
  private static final Pattern SEGMENT = Pattern.compile("[0-9]+|\\p{L}+");
  private static final Pattern PREFIX = Pattern.compile("^v(?=[0-9])");

  private WindowsOrder() {}

  public static int compare(String a, String b) {
    return Digits.comparePadded(segments(a), segments(b), Digits::compareSegments);
  }

  private static List<String> segments(String version) {
    String text = PREFIX.matcher(version.toLowerCase(Locale.ROOT)).replaceFirst("");
    return SEGMENT.matcher(text).results().map(MatchResult::group).toList();
  }
}
