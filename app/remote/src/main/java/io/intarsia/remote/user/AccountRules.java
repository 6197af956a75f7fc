package io.intarsia.remote.user;

import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.account.Account;
import java.util.Set;

/** The limits that {@link Accounts} enforces, one method for each value that a user enters. */
public final class AccountRules {
  private static final int MIN_PASSWORD_LENGTH = 8;
  private static final int MAX_PASSWORD_LENGTH = 1000;
  private static final int MAX_IMAGES = 50;
  private static final int MAX_PURPOSE_LENGTH = 200;

  private AccountRules() {}

  public static void requirePassword(String password) throws LibraryException {
    if (password.length() < MIN_PASSWORD_LENGTH || password.length() > MAX_PASSWORD_LENGTH) {
      throw new LibraryException(
          "the password must be %d to %d characters long"
              .formatted(MIN_PASSWORD_LENGTH, MAX_PASSWORD_LENGTH));
    }
  }

  public static void requireGroups(Set<String> groups) throws LibraryException {
    for (String group : groups) {
      if (!Account.isGroup(group)) {
        throw new LibraryException("invalid group name '" + group + "'");
      }
    }
    if (groups.size() > Account.MAX_GROUPS) {
      throw new LibraryException("a user can be in at most " + Account.MAX_GROUPS + " groups");
    }
  }

  /** Checks the images that a token is limited to. */
  public static void requireImages(Set<String> images) throws LibraryException {
    if (images.size() > MAX_IMAGES) {
      throw new LibraryException("too many images for one token; the limit is " + MAX_IMAGES);
    }
  }

  public static void requirePurpose(String purpose) throws LibraryException {
    if (purpose.length() > MAX_PURPOSE_LENGTH) {
      throw new LibraryException(
          "the token's purpose exceeds " + MAX_PURPOSE_LENGTH + " characters");
    }
  }
}
