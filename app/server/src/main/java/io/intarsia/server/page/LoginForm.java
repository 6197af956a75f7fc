package io.intarsia.server.page;

import org.jspecify.annotations.Nullable;

/**
 * What the pages for logging in and out show.
 *
 * @param message why it did not work; null at first
 * @param name that was typed
 * @param to where the browser goes then
 * @param issuer address that leads to the issuer of OpenID Connect; null without one
 */
public record LoginForm(
    Kind kind, @Nullable String message, String name, String to, @Nullable String issuer) {

  /** Which of them it is. */
  public enum Kind {
    LOG_IN,
    LOG_OUT,
    FIRST_ACCOUNT
  }

  public String title() {
    return switch (kind) {
      case LOG_IN -> "Sign in";
      case LOG_OUT -> "Sign out";
      case FIRST_ACCOUNT -> "Welcome";
    };
  }

  /** Where the form goes. */
  public String action() {
    return (kind == Kind.FIRST_ACCOUNT ? Address.of("login", "account") : Address.of("login"))
        .toString();
  }
}
