package io.intarsia.server.search;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The trimmed search query.
 *
 * @param allVersions whether packages and file names are searched in all versions instead of the
 *     default ones
 */
public record SearchText(String typed, boolean allVersions) {
  /** The rank of a name that does not contain the text. */
  static final int NO_MATCH = 3;

  private static final int MAX_CHARACTERS = 1000;

  /** On its own, after {@code sha256:} or in a line of {@code sha256sum}, but not in a path. */
  private static final Pattern SHA256 =
      Pattern.compile("(?:^\\\\?|[\\s:=\"'])(\\p{XDigit}{64})(?=$|[\\s\"',])");

  private static final Pattern PARTIAL_SHA256 = Pattern.compile("(?i)sha-?256:\\s*\\p{XDigit}*");
  private static final Pattern UNCLOSED_BRACKET = Pattern.compile("\\[[^\\]]+$");

  /** The SHA-256 in the query, in lower case, or null. */
  public @Nullable String sha256() {
    Matcher found = SHA256.matcher(typed);
    return found.find() ? found.group(1).toLowerCase(Locale.ROOT) : null;
  }

  /** The kinds that the query may refer to, most likely first. */
  public List<Kind> kinds() {
    if (isTooLong()) {
      return List.of();
    }
    if (sha256() != null) {
      return List.of(Kind.VERSIONS, Kind.FILES, Kind.IMAGES, Kind.WORDS);
    }
    if (typed.matches("[^\\s<>=/]+\\s*[<>]+=?\\s*v?\\d.*")) {
      return List.of(Kind.PACKAGES);
    }
    return typed.startsWith("/")
        ? List.of(Kind.FILES, Kind.IMAGES, Kind.WORDS)
        : List.of(Kind.IMAGES, Kind.PACKAGES, Kind.FILES, Kind.WORDS);
  }

  public boolean isTooLong() {
    return typed.length() > MAX_CHARACTERS;
  }

  /** A hint about a likely typo, or "". */
  public String hint() {
    if (isTooLong()) {
      return "The query is too long: use at most 1,000 characters.";
    }
    if (sha256() == null && PARTIAL_SHA256.matcher(typed).matches()) {
      return "A SHA-256 hash has 64 hexadecimal digits: paste all of them.";
    }
    return UNCLOSED_BRACKET.matcher(typed).find()
        ? "The [ in the pattern has no closing ], so it is matched literally. Example: lib[cm].so*."
        : "";
  }

  /** Whether the text has wildcards. */
  boolean isPattern() {
    return isPattern(typed);
  }

  static boolean isPattern(String text) {
    int set = text.indexOf('[');
    return text.contains("*") || text.contains("?") || (set >= 0 && text.indexOf(']', set) > 0);
  }

  /** The words, in lower case; at least one. */
  static List<String> words(String text) {
    return List.of(lowerCase(text).strip().split("\\s+"));
  }

  /** A pattern that matches only this text. */
  static String literal(String text) {
    return text.replaceAll("[*?\\[\\]\\\\]", "\\\\$0");
  }

  static String lowerCase(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  /** 0 for an exact match, 1 for a prefix, 2 for a substring, otherwise {@link #NO_MATCH}. */
  static int rank(String name, String text) {
    if (name.startsWith(text)) {
      return name.length() == text.length() ? 0 : 1;
    }
    return name.contains(text) ? 2 : NO_MATCH;
  }
}
