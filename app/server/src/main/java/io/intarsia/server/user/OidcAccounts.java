package io.intarsia.server.user;

import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.history.KnownUsers;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.UnknownUserException;
import io.intarsia.remote.user.AccountDatabase;
import io.intarsia.remote.user.StoredAccounts;
import io.intarsia.server.oidc.Admission;
import io.intarsia.server.oidc.OidcUser;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The accounts of OpenID Connect users, created at first login. They are looked up by subject,
 * never by name, which could belong to another user here.
 *
 * @param library with administrator permissions
 */
record OidcAccounts(Library library, AccountDatabase database, Admission admission) {
  /**
   * Finds or creates a user's account, updates its groups from the provider, and returns its name.
   *
   * @param host the provider's host, which qualifies names that are taken
   * @throws UnknownUserException if the user is not admitted, or the account is disabled
   */
  String account(OidcUser user, String host) throws IOException {
    StoredAccounts.Entry known = find(database.accounts.get(), user);
    if (!admission.admits(user, known != null)) {
      throw new UnknownUserException(
          "you are not in a group that may use this server: ask its administrator");
    }
    if (known == null) {
      String name = freeName(user.name(), host);
      database.accounts.change(before -> {
        StoredAccounts.Entry existing = find(before, user);
        return existing != null || before.find(name) != null
            ? before // a concurrent login by the same user created it
            : before.with(
                name,
                new StoredAccounts.Entry(
                    new Account(name, groups(user, Set.of()), false, false, user.subject()), null));
      });
    } else if (known.account().disabled()) {
      throw new UnknownUserException("your account is disabled");
    } else if (!groups(user, known.account().groups()).equals(known.account().groups())) {
      database.accounts.change(before -> {
        StoredAccounts.Entry now = find(before, user);
        return now == null
            ? before
            : before.with(
                now.account().name(),
                new StoredAccounts.Entry(
                    now.account().withGroups(groups(user, now.account().groups())),
                    now.password()));
      });
    }
    StoredAccounts.Entry entry = find(database.accounts.get(), user);
    if (entry == null) {
      throw new LibraryException("your account was changed during the login: try again");
    }
    return entry.account().name();
  }

  private static StoredAccounts.@Nullable Entry find(StoredAccounts accounts, OidcUser user) {
    return accounts.all().stream()
        .filter(entry -> user.subject().equals(entry.account().subject()))
        .findFirst()
        .orElse(null);
  }

  private static Set<String> groups(OidcUser user, Set<String> before) {
    List<String> reported = user.groups();
    return reported == null
        ? before
        : reported.stream()
            .map(Admission::withoutRoot)
            .filter(Account::isGroup)
            .limit(Account.MAX_GROUPS)
            .collect(Collectors.toSet());
  }

  /** The user's preferred name, unless it is already taken. */
  private String freeName(String preferred, String host) throws IOException {
    String name = preferred.replaceAll("[^A-Za-z0-9._@+-]", "-");
    if (Account.isName(name) && !isTaken(name)) {
      return name;
    }
    String qualified = (Account.isName(name) ? name : "user") + "@" + host;
    String free = qualified;
    for (int i = 2; isTaken(free); i++) {
      free = qualified + "-" + i;
    }
    if (!Account.isName(free)) {
      throw new LibraryException("cannot derive a valid account name from '" + preferred + "'");
    }
    return free;
  }

  private boolean isTaken(String name) throws IOException {
    Predicate<ImageSummary> mentions =
        image -> image.owner().equals(name) || image.details().access().containsKey(name);
    return name.equals("root")
        || database.accounts.get().find(name) != null
        || database.accounts.get().removed().contains(name)
        || KnownUsers.isOnHost(name)
        || library.list().stream().anyMatch(mentions);
  }
}
