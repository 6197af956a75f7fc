package io.intarsia.library.status;

import java.util.List;

/** Abbreviates a list of files, packages or services for a one-line reason. */
public final class ShortList {
  private static final int SHOWN = 5;

  private ShortList() {}

  public static String of(List<String> names) {
    return of(names, names.size());
  }

  /** The first few of {@code count} names. */
  public static String of(List<String> names, int count) {
    List<String> shown = names.stream().limit(SHOWN).toList();
    return String.join(", ", shown)
        + (count > shown.size() ? " and " + (count - shown.size()) + " more" : "");
  }
}
