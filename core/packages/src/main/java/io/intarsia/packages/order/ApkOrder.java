package io.intarsia.packages.order;

import java.util.ArrayList;
import java.util.List;

/**
 * Versions of Alpine's packages in the order of apk-tools 3: {@code 1.2.3b_rc1~3fa2-r4}, numbers,
 * then a letter, suffixes, a commit and the revision.
 */
public final class ApkOrder {
  /** In their order; those before {@code ""} are older than the version without a suffix. */
  private static final List<String> SUFFIXES =
      List.of("alpha", "beta", "pre", "rc", "", "cvs", "svn", "git", "hg", "p");

  private static final int FINAL = SUFFIXES.indexOf("");

  private ApkOrder() {}

  /** Kinds of parts; where versions differ in kind, the earlier kind is the newer version. */
  private enum Kind {
    NUMBER,
    LETTER,
    SUFFIX,
    SUFFIX_NUMBER,
    COMMIT,
    REVISION,
    END,
    INVALID
  }

  /** The rank is the position of a suffix in the order. */
  private record Part(Kind kind, String text, int rank) {}

  public static int compare(String a, String b) {
    List<Part> first = parts(a);
    List<Part> second = parts(b);
    for (int i = 0; i < Math.min(first.size(), second.size()); i++) {
      Part x = first.get(i);
      Part y = second.get(i);
      if (x.kind != y.kind) {
        return compareKinds(x, y);
      }
      int result = compareValues(x, y, i == 0);
      if (result != 0) {
        return result;
      }
    }
    return 0;
  }

  private static int compareKinds(Part a, Part b) {
    if (a.kind == Kind.SUFFIX && a.rank < FINAL) {
      return -1;
    }
    if (b.kind == Kind.SUFFIX && b.rank < FINAL) {
      return 1;
    }
    return b.kind.compareTo(a.kind);
  }

  /** Numbers after the first one are texts where one begins with 0: 1.01 is before 1.1. */
  private static int compareValues(Part a, Part b, boolean isFirst) {
    return switch (a.kind) {
      case NUMBER ->
          !isFirst && (a.text.startsWith("0") || b.text.startsWith("0"))
              ? a.text.compareTo(b.text)
              : Digits.compare(a.text, b.text);
      case SUFFIX_NUMBER, REVISION -> Digits.compare(a.text, b.text);
      case LETTER, COMMIT -> a.text.compareTo(b.text);
      case SUFFIX -> Integer.compare(a.rank, b.rank);
      case INVALID, END -> 0;
    };
  }

  private static List<Part> parts(String version) {
    List<Part> parts = new ArrayList<>();
    int at = Digits.end(version, 0);
    parts.add(new Part(Kind.NUMBER, version.substring(0, at), 0));
    while (at < version.length()) {
      Kind last = parts.getLast().kind;
      char sign = version.charAt(at);
      int from = at + 1;
      if (sign == '.' && last == Kind.NUMBER) {
        at = Digits.end(version, from);
        parts.add(new Part(Kind.NUMBER, version.substring(from, at), 0));
      } else if (sign >= 'a' && sign <= 'z' && last == Kind.NUMBER) {
        at = from;
        parts.add(new Part(Kind.LETTER, String.valueOf(sign), 0));
      } else if (sign == '_' && last.compareTo(Kind.COMMIT) < 0) {
        int end = RpmOrder.end(version, from, false);
        int rank = SUFFIXES.indexOf(version.substring(from, end));
        if (rank < 0 || rank == FINAL) {
          break;
        }
        at = end;
        parts.add(new Part(Kind.SUFFIX, "", rank));
        int number = Digits.end(version, at);
        if (number > at) {
          parts.add(new Part(Kind.SUFFIX_NUMBER, version.substring(at, number), 0));
          at = number;
        }
      } else if (sign == '~' && last.compareTo(Kind.COMMIT) < 0) {
        while (++at < version.length() && Character.digit(version.charAt(at), 16) >= 0) {}
        parts.add(new Part(Kind.COMMIT, version.substring(from, at), 0));
      } else if (version.startsWith("-r", at) && last != Kind.REVISION) {
        from = at + 2;
        at = Digits.end(version, from);
        parts.add(new Part(Kind.REVISION, version.substring(from, at), 0));
      } else {
        break;
      }
    }
    parts.add(new Part(at < version.length() ? Kind.INVALID : Kind.END, "", 0));
    return parts;
  }
}
