package io.intarsia.remote.account;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotAllowedException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The accounts of a store's users, and their tokens. Administrators manage all of them, others
 * their own password and tokens. Who came with a limited token may do neither.
 */
public interface AccountService extends AutoCloseable {

  /** A library that has accounts of its own kind, such as that of a server. */
  interface Provider {
    AccountService accountService();
  }

  /** All accounts by name, or the user's own. */
  List<Account> accounts() throws IOException;

  /**
   * Adds an account.
   *
   * @param password null for none yet: nobody can log in with it then
   * @throws LibraryException if the name is taken or none, or the password is too short
   * @throws NotAllowedException if the user is no administrator
   */
  void addAccount(Account account, @Nullable String password) throws IOException;

  /**
   * Gives the account of that name other groups, and whatever else the record says.
   *
   * @throws LibraryException if there is none
   * @throws NotAllowedException if the user is no administrator
   */
  void changeAccount(Account account) throws IOException;

  /**
   * Removes an account and its tokens. The user's images stay.
   *
   * @throws LibraryException if there is none
   * @throws NotAllowedException if the user is no administrator
   */
  void removeAccount(String name) throws IOException;

  /**
   * Changes a password. Sessions of browsers end with the old one, tokens stay.
   *
   * @param current the one until now; administrators may leave it out
   * @throws LibraryException if that is wrong, or the new one too short
   * @throws NotAllowedException if it is the account of another user
   */
  void setPassword(String name, @Nullable String current, String password) throws IOException;

  /** All tokens of all users, or the user's own; the newest first. */
  List<AccessToken> tokens() throws IOException;

  /**
   * Makes a token.
   *
   * @throws LibraryException if the user has no account, or too many tokens
   * @throws NotAllowedException if it is for another user
   */
  NewToken createToken(TokenRequest request) throws IOException;

  /**
   * Ends a token.
   *
   * @throws LibraryException if the user has none of that id
   */
  void revokeToken(String id) throws IOException;

  @Override
  void close() throws IOException;
}
