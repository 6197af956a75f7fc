package io.intarsia.server.user;

import io.intarsia.library.LocalServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.account.UnknownUserException;
import io.intarsia.remote.user.AccountDatabase;
import io.intarsia.remote.user.Secrets;
import io.intarsia.server.oidc.IdentityProvider;
import io.intarsia.server.oidc.OidcSettings;
import java.io.IOException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.jspecify.annotations.Nullable;

/** Authenticates accounts by token, password or browser session. Thread-safe. */
public final class Logins implements Users {
  private static final long CODE_NANOS = Duration.ofHours(1).toNanos();

  private final AccountDatabase database;
  private final PasswordLogin passwords;
  private final Sessions sessions;
  private final @Nullable OidcLogin issuer;
  private final Users all;
  private final AtomicReference<@Nullable Code> code = new AtomicReference<>();

  private record Code(String secret, long since) {}

  /**
   * @param library with administrator permissions
   * @param issuer the identity provider, or null
   */
  public Logins(LocalServices library, @Nullable OidcSettings issuer) throws IOException {
    this.database = new AccountDatabase(library.serviceFiles());
    this.passwords = new PasswordLogin(database);
    this.sessions = new Sessions(database);
    this.issuer =
        issuer == null
            ? null
            : new OidcLogin(
                new IdentityProvider(issuer),
                new OidcAccounts(library, database, issuer.admission()));
    this.all = Users.firstOf(List.of(new CredentialUsers(database, passwords), sessions));
  }

  @Override
  public @Nullable Principal of(Request request) throws IOException {
    return all.of(request);
  }

  public void logIn(Request request, Response response, String name, String password)
      throws IOException {
    SameOrigin.require(request);
    sessions.begin(request, response, passwords.user(request, name, password).name());
  }

  /** Whether an OpenID Connect provider is configured. */
  public boolean hasIdentityProvider() {
    return issuer != null;
  }

  /**
   * Starts a login at the identity provider.
   *
   * @param to the page to show afterwards
   * @return the URL to redirect to
   */
  public String beginOidcLogin(Request request, Response response, String to) throws IOException {
    return required().begin(request, response, to);
  }

  /**
   * Completes a login at the identity provider.
   *
   * @return the page to show
   */
  public String finishOidcLogin(Request request, Response response) throws IOException {
    OidcLogin.LoginResult arrival = required().end(request, response);
    sessions.begin(request, response, arrival.account());
    return arrival.to();
  }

  private OidcLogin required() throws LibraryException {
    if (issuer == null) {
      throw new LibraryException("OpenID Connect is not configured on this server");
    }
    return issuer;
  }

  public void logOut(Request request, Response response) throws IOException {
    SameOrigin.require(request);
    sessions.end(request, response);
  }

  /** Whether no administrator can log in yet to create accounts. */
  public boolean lacksAdministrator() throws IOException {
    return database.accounts.get().all().stream()
        .noneMatch(entry -> entry.account().administrator());
  }

  /** Creates a one-time code, valid for an hour, that logs in as the user who runs the server. */
  public String newCode() {
    String secret = Secrets.next();
    code.set(new Code(secret, System.nanoTime()));
    return secret;
  }

  /**
   * Signs in with a one-time code.
   *
   * @throws UnknownUserException if it is invalid or already used
   */
  public void logInByCode(Request request, Response response, String secret) throws IOException {
    Code issued = code.get();
    if (issued == null
        || System.nanoTime() - issued.since > CODE_NANOS
        || !MessageDigest.isEqual(Secrets.hash(secret), Secrets.hash(issued.secret))
        || !code.compareAndSet(issued, null)) {
      throw new UnknownUserException(
          "this login link has expired or was already used: restart the server to get a new"
              + " one, or create an account with 'intarsia user add NAME --administrator'");
    }
    sessions.begin(request, response, null);
  }
}
