package io.intarsia.remote.account;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotAllowedException;
import io.intarsia.library.rights.Permission;
import io.intarsia.library.rights.Remote;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The accounts and tokens of a store's users. Administrators manage all of them; other users manage
 * their own password and tokens. A caller with a restricted token can do neither.
 */
public interface AccountService extends AutoCloseable {

  /** All accounts, sorted by name, for administrators; otherwise the caller's own. */
  @Remote(name = "users", needs = Permission.ADMINISTRATOR)
  List<Account> accounts() throws IOException;

  /**
   * Adds an account.
   *
   * @param password null to leave it unset, which prevents login
   * @throws LibraryException if the name is taken or invalid, or the password is too short
   * @throws NotAllowedException if the caller is not an administrator
   */
  @Remote(name = "user-add", needs = Permission.ADMINISTRATOR)
  void addAccount(Account account, @Nullable String password) throws IOException;

  /**
   * Replaces the groups and other attributes of the account with this name.
   *
   * @throws LibraryException if the account does not exist, or no administrator would remain
   * @throws NotAllowedException if the caller is not an administrator
   */
  @Remote(name = "user-change", needs = Permission.ADMINISTRATOR)
  void changeAccount(Account account) throws IOException;

  /**
   * Removes an account and its tokens. The user's images are kept.
   *
   * @throws LibraryException if the account does not exist, or no administrator would remain
   * @throws NotAllowedException if the caller is not an administrator
   */
  @Remote(name = "user-remove", needs = Permission.ADMINISTRATOR)
  void removeAccount(String name) throws IOException;

  /**
   * Changes a password. Browser sessions end; tokens remain valid.
   *
   * @param current the current password; optional for administrators
   * @throws LibraryException if the current password is incorrect or the new one is too short
   * @throws NotAllowedException if the account belongs to another user
   */
  @Remote(name = "user-password", needs = Permission.ADMINISTRATOR)
  void setPassword(String name, @Nullable String current, String password) throws IOException;

  /** All tokens for administrators, otherwise the caller's own; newest first. */
  @Remote(name = "tokens", needs = Permission.NONE)
  List<AccessToken> tokens() throws IOException;

  /**
   * Creates a token.
   *
   * @throws LibraryException if the user has no account, or too many tokens
   * @throws NotAllowedException if it is for another user
   */
  @Remote(name = "token-create", needs = Permission.ADMINISTRATOR)
  NewToken createToken(TokenRequest request) throws IOException;

  /**
   * Revokes a token.
   *
   * @throws LibraryException if the user has no token with this ID
   */
  @Remote(name = "token-revoke", needs = Permission.ADMINISTRATOR)
  void revokeToken(String id) throws IOException;

  @Override
  void close() throws IOException;
}
