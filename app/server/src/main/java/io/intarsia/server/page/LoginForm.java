package io.intarsia.server.page;

import org.jspecify.annotations.Nullable;

/**
 * The view model of the login and logout pages.
 *
 * @param name the user name to suggest
 * @param to the page to show afterwards
 * @param issuer the link that starts an OpenID Connect login, or null
 */
public record LoginForm(Kind kind, Form form, String name, String to, @Nullable String issuer) {

  public enum Kind {
    LOG_IN,
    LOG_OUT,
    FIRST_ACCOUNT
  }

  public String title() {
    return switch (kind) {
      case LOG_IN -> "Log in";
      case LOG_OUT -> "Log out";
      case FIRST_ACCOUNT -> "Welcome";
    };
  }

  public String action() {
    return (kind == Kind.FIRST_ACCOUNT ? PageUrl.of("login", "account") : PageUrl.of("login"))
        .toString();
  }
}
