package io.intarsia.packages.order;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Versions of Python's packages, as PEP 440 orders them: {@code 1!2.3rc1.post2.dev3+local}. What is
 * no such version comes before all that are, by its characters.
 */
public final class PythonOrder {
  private PythonOrder() {}

  public static int compare(String a, String b) {
    Version first = Version.of(a);
    Version second = Version.of(b);
    if (first == null || second == null) {
      return first == null && second == null
          ? a.compareTo(b)
          : Boolean.compare(first != null, second != null);
    }
    return first.compareTo(second);
  }

  /** Stages sort as {@code dev} alone, a, b, rc, final. A null post is first, a null dev last. */
  private record Version(
      String epoch,
      List<String> release,
      int stage,
      String stageNumber,
      @Nullable String post,
      @Nullable String dev,
      List<String> local)
      implements Comparable<Version> {
    private static final int ONLY_DEV = 0;
    private static final int FINAL = 4;

    static @Nullable Version of(String version) {
      String text = version.strip().toLowerCase(Locale.ROOT);
      Scanner in = new Scanner(text.startsWith("v") ? text.substring(1) : text);
      String epoch = "";
      String number = in.digits();
      if (in.take("!")) {
        epoch = number;
        number = in.digits();
      }
      List<String> release = new ArrayList<>();
      while (!number.isEmpty()) {
        release.add(number);
        number = in.takeBeforeDigit('.') ? in.digits() : "";
      }
      int stage = in.word(List.of("alpha", "a"), List.of("beta", "b"), rcs());
      String stageNumber = stage == 0 ? "" : in.number();
      String post = in.takeBeforeDigit('-') ? in.digits() : null;
      if (post == null && in.word(List.of("post", "rev", "r")) > 0) {
        post = in.number();
      }
      String dev = in.word(List.of("dev")) > 0 ? in.number() : null;
      List<String> local = in.take("+") ? List.of(in.rest().split("[-_.]")) : List.of();
      if (release.isEmpty() || !in.isAtEnd()) {
        return null;
      }
      while (!release.isEmpty() && Digits.withoutZeros(release.getLast()).isEmpty()) {
        release.removeLast();
      }
      boolean isOnlyDev = stage == 0 && post == null && dev != null;
      return new Version(
          epoch,
          release,
          isOnlyDev ? ONLY_DEV : stage == 0 ? FINAL : stage,
          stageNumber,
          post,
          dev,
          local);
    }

    private static List<String> rcs() {
      return List.of("rc", "c", "preview", "pre");
    }

    @Override
    public int compareTo(Version other) {
      int result = Digits.compare(epoch, other.epoch);
      for (int i = 0; result == 0 && i < Math.max(release.size(), other.release.size()); i++) {
        result =
            Digits.compare(
                i < release.size() ? release.get(i) : "",
                i < other.release.size() ? other.release.get(i) : "");
      }
      result = result != 0 ? result : Integer.compare(stage, other.stage);
      result = result != 0 ? result : Digits.compare(stageNumber, other.stageNumber);
      result = result != 0 ? result : compareWithNone(post, other.post, -1);
      result = result != 0 ? result : compareWithNone(dev, other.dev, 1);
      return result != 0 ? result : compareLocal(local, other.local);
    }

    private static int compareWithNone(@Nullable String a, @Nullable String b, int none) {
      if (a == null || b == null) {
        return a == null && b == null ? 0 : a == null ? none : -none;
      }
      return Digits.compare(a, b);
    }

    private static int compareLocal(List<String> a, List<String> b) {
      for (int i = 0; i < Math.min(a.size(), b.size()); i++) {
        boolean isNumber = Digits.isNumber(a.get(i));
        int result = Boolean.compare(isNumber, Digits.isNumber(b.get(i)));
        if (result == 0) {
          result = isNumber ? Digits.compare(a.get(i), b.get(i)) : a.get(i).compareTo(b.get(i));
        }
        if (result != 0) {
          return result;
        }
      }
      return Integer.compare(a.size(), b.size());
    }
  }

  /** Takes a text apart from its beginning. */
  private static final class Scanner {
    private final String text;
    private int at;

    Scanner(String text) {
      this.text = text;
    }

    boolean isAtEnd() {
      return at == text.length();
    }

    String digits() {
      int from = at;
      at = Digits.end(text, at);
      return text.substring(from, at);
    }

    /** A number, perhaps after a separator; none is 0. */
    String number() {
      int from = at;
      skipSeparator();
      String digits = digits();
      at = digits.isEmpty() ? from : at;
      return digits;
    }

    boolean take(String sign) {
      boolean isThere = text.startsWith(sign, at);
      at += isThere ? sign.length() : 0;
      return isThere;
    }

    boolean takeBeforeDigit(char sign) {
      boolean isThere =
          at + 1 < text.length() && text.charAt(at) == sign && Digits.isDigit(text.charAt(at + 1));
      at += isThere ? 1 : 0;
      return isThere;
    }

    /** Takes one of some words, perhaps after a separator; returns its list from 1, or 0. */
    @SafeVarargs
    final int word(List<String>... words) {
      int from = at;
      skipSeparator();
      for (int i = 0; i < words.length; i++) {
        for (String word : words[i]) {
          if (take(word)) {
            return i + 1;
          }
        }
      }
      at = from;
      return 0;
    }

    String rest() {
      String rest = text.substring(at);
      at = text.length();
      return rest;
    }

    private void skipSeparator() {
      if (!isAtEnd() && "-_.".indexOf(text.charAt(at)) >= 0) {
        at++;
      }
    }
  }
}
