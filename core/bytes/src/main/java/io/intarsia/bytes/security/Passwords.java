package io.intarsia.bytes.security;

import java.util.regex.Pattern;

/** Redacts passwords from URLs in messages and logs. */
public final class Passwords {
  /** Replaces the secret part of a published link. */
  public static final String HIDDEN_LINK = "link-...";

  /** User info with a password, which may contain unescaped characters. Excludes usage hints. */
  private static final String WITH_PASSWORD =
      "(?<=:/{1,3})(?!\\[USER@])(?:[^\\s/:@'\"\\[]+:(?!\\d+(?:[/\\s]|$))[^\\s'\"]*|[^\\s/:'\"]*:[^\\s/'\"]*)@";

  /**
   * A user name alone may be a token, except with SSH. Suggested commands need that name, and paths
   * such as {@code web:/getty@.service}.
   */
  private static final String TOKEN =
      "(?<=://|https?:/{1,3})(?<!ssh2?://|sftp://)(?!\\[USER@])[^\\s/'\"]*@";

  private static final Pattern USER = Pattern.compile("(?i)" + WITH_PASSWORD + "|" + TOKEN);

  private static final Pattern PARAMETER =
      Pattern.compile("(?i)([?&;][\\w.-]*(?:password|secret|token|signature|sig)=)[^&;\\s'\"]+");

  private static final Pattern LINK = Pattern.compile("link-[0-9a-f]{16,}");

  private Passwords() {}

  /** Replaces only the secret links in URLs. */
  public static String withoutLinks(String text) {
    return LINK.matcher(text).replaceAll(HIDDEN_LINK);
  }

  /** Replaces passwords, tokens and secret links in URLs with dots. */
  public static String hidden(String text) {
    // These patterns are slow, and most texts lack the character that each requires.
    String rest = withoutLinks(text.contains("@") ? USER.matcher(text).replaceAll("...@") : text);
    return rest.contains("=") ? PARAMETER.matcher(rest).replaceAll("$1...") : rest;
  }
}
