package io.intarsia.bytes;

import java.util.regex.Pattern;

/** Keeps passwords out of messages and logs, where people and libraries repeat addresses. */
public final class Passwords {
  /** Before the host; a password may have signs there that should have been escaped. */
  private static final Pattern USER =
      Pattern.compile(
          "(?<=:/{1,3})(?:[^\\s/:@'\"\\[]+:(?!\\d+(?:[/\\s]|$))[^\\s'\"]*|[^\\s/'\"]*)@");

  private static final Pattern PARAMETER =
      Pattern.compile("(?i)([?&;][\\w.-]*(?:password|secret|token|signature)=)[^&;\\s'\"]+");

  private Passwords() {}

  /** The text with dots for what stands in addresses as user, password or token. */
  public static String hidden(String text) {
    return PARAMETER
        .matcher(USER.matcher(text).replaceAll("...@"))
        .replaceAll(parameter -> parameter.group(1) + "...");
  }
}
