package io.intarsia.remote.user;

import io.intarsia.remote.account.Account;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The service file {@code accounts}.
 *
 * @param all sorted by name
 * @param removed names of removed accounts that have not been reused
 */
public record StoredAccounts(List<Entry> all, Set<String> removed) {
  static final StoredAccounts NONE = new StoredAccounts(List.of(), Set.of());

  /**
   * An account with its secrets.
   *
   * @param password as {@link PasswordHash} writes it; null for none
   */
  public record Entry(Account account, @Nullable String password) {}

  public @Nullable Entry find(String name) {
    return all.stream()
        .filter(entry -> entry.account().name().equals(name))
        .findFirst()
        .orElse(null);
  }

  /** Whether an administrator can log in, with a password or through the identity provider. */
  boolean hasActiveAdministrator() {
    return all.stream()
        .filter(entry -> entry.password() != null || entry.account().subject() != null)
        .anyMatch(entry -> entry.account().administrator() && !entry.account().disabled());
  }

  /** Returns a copy with the named account replaced or removed. */
  public StoredAccounts with(String name, @Nullable Entry entry) {
    List<Entry> changed = new ArrayList<>(all);
    changed.removeIf(each -> each.account().name().equals(name));
    if (entry != null) {
      changed.add(entry);
    }
    changed.sort(Comparator.comparing(each -> each.account().name()));
    Set<String> removedNames = new TreeSet<>(removed);
    if (entry == null) {
      removedNames.add(name);
    } else {
      removedNames.remove(name);
    }
    return new StoredAccounts(changed, removedNames);
  }
}
