package io.intarsia.server.page;

import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.account.NewToken;
import io.intarsia.remote.account.TokenRequest;
import io.intarsia.remote.account.TokenRights;
import io.intarsia.remote.protocol.MalformedMessageException;
import io.intarsia.remote.user.AccountRules;
import io.intarsia.remote.user.Accounts;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The user's own password and tokens. */
final class AccountPages {
  private AccountPages() {}

  static void show(Visit visit) throws IOException {
    show(visit, null);
  }

  /**
   * Shows the account.
   *
   * @param made a new token, whose secret is shown this once
   */
  private static void show(Visit visit, @Nullable NewToken made) throws IOException {
    String user = visit.user().name();
    Map<String, Object> values = new HashMap<>();
    try (AccountService accounts = Accounts.of(visit.library())) {
      values.put(
          "account",
          accounts.accounts().stream()
              .filter(account -> account.name().equals(user))
              .findFirst()
              .orElse(null));
      values.put(
          "tokens", accounts.tokens().stream().filter(token -> token.user().equals(user)).toList());
    }
    values.put("made", made);
    visit.show("Your account", "account.jte", values);
  }

  static void setPassword(Visit visit) throws IOException {
    try (AccountService accounts = Accounts.of(visit.library())) {
      Form form = visit.form();
      String password = form.password("password");
      form.at("password", () -> AccountRules.requirePassword(password));
      form.at(
          "current",
          () -> accounts.setPassword(visit.user().name(), form.password("current"), password));
    }
    visit.redirect(PageUrl.of("account"));
  }

  static void createToken(Visit visit) throws IOException {
    Set<String> images = new TreeSet<>(List.of(visit.form("images").split("[,\\s]+", -1)));
    images.remove("");
    visit.form().at("images", () -> AccountRules.requireImages(images));
    visit.form().at("purpose", () -> AccountRules.requirePurpose(visit.form("purpose")));
    NewToken made;
    try (AccountService accounts = Accounts.of(visit.library())) {
      made =
          accounts.createToken(
              new TokenRequest(null, visit.form("purpose"), rights(visit), images, expires(visit)));
    }
    show(visit, made);
  }

  private static TokenRights rights(Visit visit) throws IOException {
    try {
      return TokenRights.valueOf(visit.form("rights").toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException e) {
      throw new MalformedMessageException("no permissions were selected for the token");
    }
  }

  private static @Nullable Instant expires(Visit visit) throws IOException {
    String days = visit.form("days");
    try {
      return days.isEmpty() || days.equals("never")
          ? null
          : Instant.now().plus(Duration.ofDays(Integer.parseInt(days)));
    } catch (NumberFormatException e) {
      throw new MalformedMessageException("invalid number of days '" + days + "'");
    }
  }

  static void revokeToken(Visit visit) throws IOException {
    try (AccountService accounts = Accounts.of(visit.library())) {
      accounts.revokeToken(visit.part("token"));
    }
    visit.redirect(PageUrl.of("account"));
  }
}
