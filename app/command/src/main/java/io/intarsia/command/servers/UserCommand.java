package io.intarsia.command.servers;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.command.LibraryCommand;
import io.intarsia.command.terminal.Argument;
import io.intarsia.command.terminal.Columns;
import io.intarsia.command.terminal.Counts;
import io.intarsia.command.terminal.PasswordInput;
import io.intarsia.command.terminal.TextOutput;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.user.Accounts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

public final class UserCommand extends LibraryCommand {
  private final Argument<Action> action =
      optionalParameter(
          "add|change|password|disable|enable|remove",
          Action.class,
          "The action to perform. Default: list the accounts.");
  private final Argument<String> name = optionalParameter("NAME", "The user name.");
  private final Argument<List<String>> groups =
      options(
          "--group",
          "GROUP",
          "With 'add' or 'change': a group that the user belongs to. Repeatable. With"
              + " 'change', the given groups replace the current ones.");
  private final Argument<String> email =
      option(
          "--email",
          "ADDRESS",
          "With 'add' or 'change': send the alerts of the user's own images to ADDRESS, through the"
              + " mail server of 'intarsia notify'. Give 'off' to remove the address.");
  private final Argument<Boolean> administrator =
      flag("--administrator", "With 'add' or 'change': make the user an administrator.");
  private final Argument<Boolean> noAdministrator =
      flag("--no-administrator", "With 'change': revoke administrator status.");
  private final Argument<String> sameAs =
      option(
          "--same-as",
          "USER",
          "With 'change': merge a duplicate account into NAME. USER is the duplicate, which an"
              + " OpenID Connect login created. After the merge, only NAME remains.");
  private final Argument<Boolean> takeOver =
      flag(
          "--take-over",
          "With 'add' or 'change': let the user inherit the images and permissions of a"
              + " removed user who had the same name.");
  private final Argument<Path> passwordFile =
      fileOption(
          "--password-file",
          "With 'add' or 'password': read the new password from FILE. Default: prompt.");

  enum Action {
    add,
    change,
    password,
    disable,
    enable,
    remove
  }

  public UserCommand(Intarsia program) {
    super(
        program,
        "Manage the user accounts for 'intarsia serve'.",
        "Use 'intarsia access' to grant permissions to users and groups. Administrators can"
            + " manage all accounts; other users can only change their own password.",
        "When you remove a user, their images are kept. If you later reuse the user name, the new"
            + " account inherits those images only if you use --take-over.");
    examples(
        "intarsia user add anna --group web",
        "intarsia user change anna --group web --group db",
        "intarsia user change anna --email anna@example.org",
        "intarsia user password anna",
        "intarsia user");
  }

  @Override
  protected void check() {
    Action chosen = action.orNull();
    refuseIf(chosen != null && name.isAbsent(), "specify a user name");
    boolean setsAttributes = chosen == Action.add || chosen == Action.change;
    refuseIf(
        !setsAttributes && (!groups.get().isEmpty() || administrator.get() || takeOver.get()),
        "--group, --administrator and --take-over require 'add' or 'change'");
    refuseIf(
        noAdministrator.get() && (chosen != Action.change || administrator.get()),
        "--no-administrator requires 'change' and cannot be used with --administrator");
    refuseIf(!setsAttributes && !email.isAbsent(), "--email requires 'add' or 'change'");
    refuseIf(!sameAs.isAbsent() && chosen != Action.change, "--same-as requires 'change'");
    refuseIf(
        !passwordFile.isAbsent() && chosen != Action.add && chosen != Action.password,
        "--password-file requires 'add' or 'password'");
  }

  @Override
  protected int run(LibraryServices library) throws IOException {
    try (AccountService accounts = Accounts.of(library)) {
      Action chosen = action.orNull();
      if (chosen == null) {
        List<Account> all = accounts.accounts();
        printList(all, UserJson::of, text -> text(text, all));
      } else {
        Account changed = change(accounts, chosen, name.get());
        Account account = email.isAbsent() ? changed : find(accounts, name.get());
        printReport(() -> UserJson.of(account), text -> text.line(outcome(chosen, account)));
        if (chosen == Action.add) {
          warnAboutExistingPermissions(library);
        }
      }
    }
    return ExitStatus.DONE;
  }

  private Account change(AccountService accounts, Action chosen, String user) throws IOException {
    if (chosen == Action.add) {
      Account added =
          new Account(user, Set.copyOf(groups.get()), administrator.get())
              .withEmail(emailOr(null))
              .withTakesOver(takeOver.get());
      accounts.addAccount(added, PasswordInput.choose(passwordFile.orNull(), program.streams()));
      return added;
    }
    Account before = find(accounts, user);
    Account after =
        switch (chosen) {
          case change ->
              merged(accounts, changed(before))
                  .withEmail(emailOr(before.email()))
                  .withTakesOver(takeOver.get());
          case disable -> before.withDisabled(true);
          case enable -> before.withDisabled(false);
          case add, password, remove -> before;
        };
    switch (chosen) {
      case password -> {
        boolean promptsForCurrent = program.stores().server() != null && passwordFile.isAbsent();
        @Nullable String current =
            promptsForCurrent ? PasswordInput.current(program.streams()) : null;
        accounts.setPassword(
            user, current, PasswordInput.choose(passwordFile.orNull(), program.streams()));
      }
      case remove -> accounts.removeAccount(user);
      case add, change, disable, enable -> accounts.changeAccount(after);
    }
    if (!sameAs.isAbsent()) {
      accounts.removeAccount(sameAs.get());
    }
    return after;
  }

  private @Nullable String emailOr(@Nullable String current) {
    return email.isAbsent() ? current : email.get().equals("off") ? "" : email.get();
  }

  /** Warns if the name of a new account already has permissions, or had them in the past. */
  private void warnAboutExistingPermissions(LibraryServices library) throws IOException {
    String user = name.get();
    int own = 0;
    int former = 0;
    for (ImageSummary image : library.list()) {
      own += hasPermission(image, user) ? 1 : 0;
      former += hasPermission(image, Account.former(user)) ? 1 : 0;
    }
    if (former > 0) {
      program.note(
          "a removed user with this name had permissions on %s; to give the new user those permissions, run 'intarsia user change %s --take-over'"
              .formatted(Counts.text(former, "image", "images"), user));
    }
    if (own > 0) {
      program.note(
          "'" + user + "' inherits existing permissions on " + Counts.text(own, "image", "images"));
    }
  }

  private static boolean hasPermission(ImageSummary image, String user) {
    return image.owner().equals(user) || image.details().access().containsKey(user);
  }

  private Account changed(Account before) {
    Account after = groups.get().isEmpty() ? before : before.withGroups(Set.copyOf(groups.get()));
    return administrator.get() || noAdministrator.get()
        ? after.withAdministrator(administrator.get())
        : after;
  }

  private Account merged(AccountService accounts, Account account) throws IOException {
    if (sameAs.isAbsent()) {
      return account;
    }
    Account other = find(accounts, sameAs.get());
    if (other.subject() == null || other.name().equals(account.name())) {
      throw new LibraryException(
          "'"
              + other.name()
              + "' cannot be merged: --same-as must name an OpenID Connect account, and not the"
              + " account that you are changing");
    }
    return account.withSubject(other.subject());
  }

  private static Account find(AccountService accounts, String user) throws IOException {
    for (Account account : accounts.accounts()) {
      if (account.name().equals(user)) {
        return account;
      }
    }
    throw new NotFoundException(
        "account '" + user + "' not found; run 'intarsia user' to list the accounts");
  }

  private static String outcome(Action chosen, Account account) {
    return switch (chosen) {
      case add -> "added " + account.name();
      case change -> "changed " + account.name();
      case password -> "changed the password of " + account.name();
      case disable -> account.name() + " can no longer log in";
      case enable -> account.name() + " can log in again";
      case remove -> "removed " + account.name() + "; the user's images were kept";
    };
  }

  private static void text(TextOutput text, List<Account> accounts) throws IOException {
    new Columns<Account>()
        .left("USER", Account::name)
        .left("GROUPS", each -> String.join(", ", new TreeSet<>(each.groups())))
        .left("E-MAIL", each -> Objects.requireNonNullElse(each.email(), ""))
        .left(
            "", each -> each.disabled() ? "disabled" : each.administrator() ? "administrator" : "")
        .print(text, accounts);
  }

  /// @param subject the OpenID Connect issuer and subject; null for a password-only account
  /// @param email the address for [alerts of the user's
  ///   images](../guides/monitoring.md#telling-the-owner)
  record UserJson(
      String user,
      Set<String> groups,
      boolean administrator,
      boolean disabled,
      @Nullable String subject,
      @Nullable String email) {
    static UserJson of(Account account) {
      return new UserJson(
          account.name(),
          new TreeSet<>(account.groups()),
          account.administrator(),
          account.disabled(),
          account.subject(),
          account.email());
    }
  }
}
