package io.intarsia.packages.order;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Versions of Python's packages, as PEP 440 orders them: {@code 1!2.3rc1.post2.dev3+local}. What is
 * no such version comes before all that are, by its characters.
 */
public final class PythonOrder {
  private static final Pattern VERSION =
      Pattern.compile(
          """
          v?(?:(?<epoch>\\d*)!)?(?<release>\\d++(?:\\.\\d++)*+)
          (?:[-_.]?(?<stage>alpha|a|beta|b|rc|c|preview|pre)(?:[-_.]?(?<number>\\d+))?)?+
          (?<post>-\\d+|[-_.]?(?:post|rev|r)(?:[-_.]?\\d+)?)?+
          (?<dev>[-_.]?dev(?:[-_.]?\\d+)?)?+
          (?:\\+(?<local>.*))?
          """,
          Pattern.COMMENTS | Pattern.DOTALL);
  private static final Pattern NOT_DIGITS = Pattern.compile("\\D+");
  private static final Comparator<Version> ORDER =
      Comparator.comparing(Version::epoch, Digits::compare)
          .thenComparing(Version::release, (a, b) -> Digits.comparePadded(a, b, Digits::compare))
          .thenComparingInt(Version::stage)
          .thenComparing(Version::stageNumber, Digits::compare)
          .thenComparing(Version::post, Comparator.nullsFirst(Digits::compare))
          .thenComparing(Version::dev, Comparator.nullsLast(Digits::compare))
          .thenComparing(Version::local, (a, b) -> Arrays.compare(a, b, Digits::compareSegments));

  private PythonOrder() {}

  public static int compare(String a, String b) {
    Version first = Version.of(a);
    Version second = Version.of(b);
    if (first == null || second == null) {
      return first == null && second == null
          ? a.compareTo(b)
          : Boolean.compare(first != null, second != null);
    }
    return ORDER.compare(first, second);
  }

  /** Stages sort as {@code dev} alone, a, b, rc, final. A null post is first, a null dev last. */
  private record Version(
      String epoch,
      List<String> release,
      int stage,
      String stageNumber,
      @Nullable String post,
      @Nullable String dev,
      String[] local) {
    private static final int ONLY_DEV = 0;
    private static final int FINAL = 4;

    static @Nullable Version of(String version) {
      Matcher parts = VERSION.matcher(version.strip().toLowerCase(Locale.ROOT));
      if (!parts.matches()) {
        return null;
      }
      String post = number(parts.group("post"));
      String dev = number(parts.group("dev"));
      String local = parts.group("local");
      int stage =
          switch (parts.group("stage")) {
            case null -> post == null && dev != null ? ONLY_DEV : FINAL;
            case "alpha", "a" -> 1;
            case "beta", "b" -> 2;
            default -> 3; // a release candidate
          };
      return new Version(
          Objects.requireNonNullElse(parts.group("epoch"), ""),
          List.of(parts.group("release").split("\\.")),
          stage,
          Objects.requireNonNullElse(parts.group("number"), ""),
          post,
          dev,
          local == null ? new String[0] : local.split("[-_.]"));
    }

    private static @Nullable String number(@Nullable String part) {
      return part == null ? null : NOT_DIGITS.matcher(part).replaceAll("");
    }
  }
}
