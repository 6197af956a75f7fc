package io.intarsia.server.page;

import java.util.ArrayList;
import java.util.List;

/**
 * A line of a patch as a page shows it.
 *
 * @param before its number in the first file, or 0 where it is not in it
 * @param after the same in the second
 * @param text without the mark in front
 */
public record PatchLine(Kind kind, int before, int after, String text) {

  /** What the line is. */
  public enum Kind {
    /** Where a piece of the files begins. */
    PLACE,
    SAME,
    ADDED,
    REMOVED
  }

  /** The mark that patches have in front of such a line. */
  public String mark() {
    return switch (kind) {
      case ADDED -> "+";
      case REMOVED -> "−";
      case PLACE, SAME -> "";
    };
  }

  /** The lines of a patch as git writes it, without its head. */
  static List<PatchLine> of(String patch, int most) {
    List<PatchLine> lines = new ArrayList<>();
    int before = 0;
    int after = 0;
    for (String line : patch.split("\n", -1)) {
      char mark = line.isEmpty() ? '\n' : line.charAt(0);
      String text = line.isEmpty() ? "" : FilePreview.line(line.substring(1));
      if (lines.size() == most) {
        break;
      }
      if (line.startsWith("@@ ")) {
        String[] words = line.split(" ", -1);
        before = start(words[1]);
        after = start(words[2]);
        lines.add(new PatchLine(Kind.PLACE, 0, 0, line));
      } else if (!lines.isEmpty()) {
        switch (mark) {
          case '+' -> lines.add(new PatchLine(Kind.ADDED, 0, after++, text));
          case '-' -> lines.add(new PatchLine(Kind.REMOVED, before++, 0, text));
          case ' ' -> lines.add(new PatchLine(Kind.SAME, before++, after++, text));
          default -> {
            // the end, or the note that a file ends without a new line
          }
        }
      }
    }
    return lines;
  }

  private static int start(String range) {
    int end = range.indexOf(',');
    return Integer.parseInt(range, 1, end < 0 ? range.length() : end, 10);
  }
}
