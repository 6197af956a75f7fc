package io.intarsia.server.page;

import io.intarsia.library.error.NotFoundException;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.user.AccountRules;
import io.intarsia.remote.user.Accounts;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Accounts of users and their groups, for administrators. */
final class UserPages {
  private static final int PAGE_SIZE = 100;

  private UserPages() {}

  static void list(Visit visit) throws IOException {
    try (AccountService accounts = Accounts.of(visit.library())) {
      List<Account> all =
          accounts.accounts().stream().sorted(Comparator.comparing(Account::name)).toList();
      visit.show("Users", "users.jte", Map.of("accounts", Paginated.of(visit, all, PAGE_SIZE)));
    }
  }

  static void add(Visit visit) throws IOException {
    Form form = visit.form();
    Account account =
        new Account(form.text("name"), groups(form, ""), form.isChecked("administrator"));
    String password = form.password("password");
    if (!password.isEmpty()) {
      form.at("password", () -> AccountRules.requirePassword(password));
    }
    try (AccountService accounts = Accounts.of(visit.library())) {
      form.at("name", () -> accounts.addAccount(account, password.isEmpty() ? null : password));
    }
    visit.redirect(PageUrl.of("users"));
  }

  static void show(Visit visit) throws IOException {
    try (AccountService accounts = Accounts.of(visit.library())) {
      Account account = find(accounts, visit.part("user"));
      if (!visit.user().administrator()) {
        visit.redirect(PageUrl.of("account")); // other users see only their own account
        return;
      }
      visit.show(
          account.name(),
          "user.jte",
          Map.of(
              "account",
              account,
              "tokens",
              accounts.tokens().stream()
                  .filter(token -> token.user().equals(account.name()))
                  .toList()));
    }
  }

  private static Account find(AccountService accounts, String name) throws IOException {
    return accounts.accounts().stream()
        .filter(account -> account.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new NotFoundException("account '" + name + "' not found"));
  }

  static void change(Visit visit) throws IOException {
    try (AccountService accounts = Accounts.of(visit.library())) {
      Form form = visit.form();
      Account now = find(accounts, visit.part("user"));
      Account changed =
          now.withGroups(groups(form, String.join(", ", new TreeSet<>(now.groups()))))
              .withAdministrator(form.merged("administrator", now.administrator()))
              .withDisabled(form.merged("disabled", now.disabled()));
      form.at(
          changed.disabled() ? "disabled" : "administrator", () -> accounts.changeAccount(changed));
    }
    visit.redirect(PageUrl.of("users"));
  }

  static void setPassword(Visit visit) throws IOException {
    try (AccountService accounts = Accounts.of(visit.library())) {
      Form form = visit.form();
      form.at(
          "password",
          () -> accounts.setPassword(visit.part("user"), null, form.password("password")));
    }
    visit.redirect(PageUrl.of("users", visit.part("user")));
  }

  static void remove(Visit visit) throws IOException {
    try (AccountService accounts = Accounts.of(visit.library())) {
      accounts.removeAccount(visit.part("user"));
    }
    visit.redirect(PageUrl.of("users"));
  }

  /** Splits on commas only, because Active Directory group names contain spaces. */
  private static Set<String> groups(Form form, String current) throws IOException {
    Set<String> groups = new TreeSet<>();
    for (String group : form.merged("groups", current).split(",", -1)) {
      groups.add(group.strip().replaceFirst("^@", ""));
    }
    groups.remove("");
    form.at("groups", () -> AccountRules.requireGroups(groups));
    return groups;
  }
}
