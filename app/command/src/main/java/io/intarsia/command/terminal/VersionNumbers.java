package io.intarsia.command.terminal;

import java.util.List;

/** Formats version numbers compactly: {@code 2,3,5-9}. */
public final class VersionNumbers {
  private VersionNumbers() {}

  /**
   * @param ascending may contain duplicates
   */
  public static String text(List<Integer> ascending) {
    StringBuilder text = new StringBuilder();
    int at = 0;
    while (at < ascending.size()) {
      int first = ascending.get(at);
      int last = first;
      while (at < ascending.size() && ascending.get(at) <= last + 1) {
        last = ascending.get(at++);
      }
      text.append(text.isEmpty() ? "" : ",").append(first);
      if (last > first) {
        text.append(last == first + 1 ? ',' : '-').append(last);
      }
    }
    return text.toString();
  }
}
