package io.intarsia.remote.user;

import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.history.KnownUsers;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.account.AccessToken;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.account.NewToken;
import io.intarsia.remote.account.TokenRequest;
import io.intarsia.remote.account.TokenRights;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A store's accounts, with the permissions of one user enforced. */
public final class Accounts implements AccountService {
  /** Makes tokens recognizable to people and secret scanners. */
  public static final String TOKEN_PREFIX = "intarsia_";

  private static final int MAX_ACCOUNTS = 10_000;
  private static final int MAX_TOKENS_PER_USER = 50;

  private static final FailedLogins WRONG_PASSWORDS = new FailedLogins(System::nanoTime);

  private final LocalServices library;
  private final AccountDatabase database;
  private final Principal user;
  private final ImagePermissions permissions;

  private Accounts(LocalServices library, Principal user) throws IOException {
    this.library = library;
    this.database = new AccountDatabase(library.serviceFiles());
    this.user = user;
    this.permissions = new ImagePermissions(user);
  }

  /**
   * The accounts of a library, on behalf of the same user.
   *
   * @param library must outlive the result
   */
  public static AccountService of(LibraryServices library) throws IOException {
    LocalServices local = library.local();
    return local == null
        ? Objects.requireNonNull(library.remote(AccountService.class))
        // users cannot read these files directly; this class checks their permissions
        : new Accounts(local.forUser(Principal.ofProcess()), local.principal());
  }

  @Override
  public List<Account> accounts() throws IOException {
    permissions.requireUser(user.name());
    return database.accounts.get().all().stream()
        .map(StoredAccounts.Entry::account)
        .filter(account -> user.administrator() || account.name().equals(user.name()))
        .toList();
  }

  @Override
  public void addAccount(Account account, @Nullable String password) throws IOException {
    permissions.requireAdministrator();
    validate(account);
    String hash = password == null ? null : hash(password);
    if (database.accounts.get().find(account.name()) == null) {
      detachPredecessor(account);
      takeOver(account);
    }
    Account added = toStore(account, null);
    database.accounts.change(before -> {
      if (before.find(account.name()) != null) {
        throw new LibraryException("account '" + account.name() + "' already exists");
      }
      if (before.all().size() >= MAX_ACCOUNTS) {
        throw new LibraryException("the limit of " + MAX_ACCOUNTS + " accounts has been reached");
      }
      return before.with(account.name(), new StoredAccounts.Entry(added, hash));
    });
  }

  /**
   * Keeps a new account from inheriting what a removed user of the same name owned. A local user of
   * the server's host is the same person with or without an account.
   */
  private void detachPredecessor(Account account) throws IOException {
    String name = account.name();
    // The process that removed the account may have stopped before it finished cleaning up.
    database.forget(name);
    if (database.accounts.get().removed().contains(name)
        && !account.takesOver()
        && !KnownUsers.isOnHost(name)) {
      library.renameUser(name, Account.former(name));
    }
  }

  private void takeOver(Account account) throws IOException {
    if (account.takesOver()) {
      library.renameUser(Account.former(account.name()), account.name());
    }
  }

  private void validate(Account account) throws IOException {
    if (!Account.isName(account.name())) {
      throw new LibraryException(
          "invalid account name '" + account.name() + "': use only letters, digits and . _ @ + -");
    }
    AccountRules.requireGroups(account.groups());
    String email = account.email();
    if (email != null && !email.isEmpty() && !Account.isEmail(email)) {
      throw new LibraryException(
          "invalid e-mail address '"
              + email
              + "': expected a single ASCII address such as anna@example.org");
    }
    if (!account.administrator() && isPrivilegedName(account.name())) {
      throw new LibraryException(
          "only an administrator account can have the name '%s'; choose another name, or add --administrator"
              .formatted(account.name()));
    }
  }

  private boolean isPrivilegedName(String name) throws IOException {
    return name.equals("root")
        || name.equals(Principal.ofProcess().name())
        || name.equals(Files.getOwner(library.directory()).getName());
  }

  private static String hash(String password) throws IOException {
    AccountRules.requirePassword(password);
    return PasswordHash.of(password);
  }

  @Override
  public void changeAccount(Account account) throws IOException {
    permissions.requireAdministrator();
    validate(account);
    requireAccount(database.accounts.get(), account.name());
    takeOver(account);
    database.accounts.change(before -> {
      StoredAccounts.Entry old = requireAccount(before, account.name());
      return keepingAdministrator(
          before,
          account.name(),
          new StoredAccounts.Entry(toStore(account, old.account().email()), old.password()));
    });
    if (account.disabled()) {
      database.endSessions(account.name());
    }
  }

  /** Replaces or removes an account, unless nobody could manage the server afterwards. */
  private static StoredAccounts keepingAdministrator(
      StoredAccounts before, String name, StoredAccounts.@Nullable Entry entry)
      throws LibraryException {
    StoredAccounts after = before.with(name, entry);
    if (before.hasActiveAdministrator() && !after.hasActiveAdministrator()) {
      throw new LibraryException(
          "'"
              + name
              + "' is the only administrator who can log in; make another account an administrator first");
    }
    return after;
  }

  private static Account toStore(Account account, @Nullable String oldEmail) {
    String email = account.email() == null ? oldEmail : account.email();
    return account.withTakesOver(false).withEmail("".equals(email) ? null : email);
  }

  private static StoredAccounts.Entry requireAccount(StoredAccounts accounts, String name)
      throws LibraryException {
    StoredAccounts.Entry entry = accounts.find(name);
    if (entry == null) {
      throw new NotFoundException(
          "account '"
              + name
              + "' not found; list accounts with 'intarsia user', or add one with 'intarsia user add'");
    }
    return entry;
  }

  @Override
  public void removeAccount(String name) throws IOException {
    permissions.requireAdministrator();
    database.accounts.change(before ->
        keepingAdministrator(before, requireAccount(before, name).account().name(), null));
    database.forget(name);
  }

  @Override
  public void setPassword(String name, @Nullable String current, String password)
      throws IOException {
    permissions.requireUser(name);
    StoredAccounts.Entry before = requireAccount(database.accounts.get(), name);
    if (!user.administrator()) {
      if (current == null) {
        throw new LibraryException(
            "the current password is required; only administrators can omit it");
      }
      WRONG_PASSWORDS.require(name);
      if (!PasswordHash.matches(before.password(), current)) {
        WRONG_PASSWORDS.add(name);
        throw new LibraryException("the current password is incorrect");
      }
    }
    String hash = hash(password);
    database.accounts.change(
        all -> all.with(name, new StoredAccounts.Entry(requireAccount(all, name).account(), hash)));
    database.endSessions(name);
  }

  @Override
  public List<AccessToken> tokens() throws IOException {
    permissions.requireUser(user.name());
    List<AccessToken> tokens = new ArrayList<>();
    for (StoredTokens.Entry entry : database.tokens.get().all()) {
      if (user.administrator() || entry.token().user().equals(user.name())) {
        tokens.add(entry.token());
      }
    }
    tokens.sort(Comparator.comparing(AccessToken::created).reversed());
    return tokens;
  }

  @Override
  public NewToken createToken(TokenRequest request) throws IOException {
    String name = request.user() == null ? user.name() : request.user();
    permissions.requireUser(name);
    requireAccount(database.accounts.get(), name);
    Instant now = database.now();
    Long lifetimeSeconds = request.lifeSeconds();
    Instant expires =
        lifetimeSeconds == null
            ? request.expires()
            : now.truncatedTo(ChronoUnit.SECONDS).plusSeconds(lifetimeSeconds);
    if (expires != null && !expires.isAfter(now)) {
      throw new LibraryException("the token lifetime must be positive");
    }
    AccountRules.requireImages(request.images());
    AccountRules.requirePurpose(request.purpose());
    String secret = TOKEN_PREFIX + Secrets.next();
    byte[] hash = Secrets.hash(secret);
    boolean releases = request.rights() == TokenRights.RELEASE;
    AccessToken token =
        new AccessToken(
            HexFormat.of().formatHex(hash, 0, 4),
            name,
            request.purpose().strip(),
            releases ? TokenRights.WRITE : request.rights(),
            request.images(),
            now,
            expires,
            null,
            releases);
    database.tokens.change(before -> {
      StoredTokens valid = before.without(each -> isExpired(each, now));
      if (valid.all().stream().filter(each -> each.token().user().equals(name)).count()
          >= MAX_TOKENS_PER_USER) {
        throw new LibraryException(
            name
                + " already has "
                + MAX_TOKENS_PER_USER
                + " tokens, the maximum: revoke a token first");
      }
      return valid.with(new StoredTokens.Entry(token, hash));
    });
    return new NewToken(secret, token);
  }

  public static boolean isExpired(AccessToken token, Instant now) {
    Instant expires = token.expires();
    return expires != null && !expires.isAfter(now);
  }

  @Override
  public void revokeToken(String id) throws IOException {
    permissions.requireUser(user.name());
    database.tokens.change(before -> {
      StoredTokens after =
          before.without(token ->
              token.id().equals(id) && (user.administrator() || token.user().equals(user.name())));
      if (after.all().size() == before.all().size()) {
        throw new NotFoundException(
            "token '" + id + "' not found; list tokens with 'intarsia token'");
      }
      return after;
    });
  }

  @Override
  public void close() throws IOException {
    library.close();
  }
}
