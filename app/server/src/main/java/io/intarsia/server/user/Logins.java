package io.intarsia.server.user;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.account.UnknownUserException;
import io.intarsia.remote.user.AccountBook;
import io.intarsia.remote.user.Secrets;
import io.intarsia.server.issuer.Issuer;
import io.intarsia.server.issuer.IssuerSettings;
import java.io.IOException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.jspecify.annotations.Nullable;

/** Users with an account, who come with a token, a password, or a browser. Thread-safe. */
public final class Logins implements Users {
  private static final long CODE_NANOS = Duration.ofHours(1).toNanos();

  private final AccountBook book;
  private final PasswordLogin passwords;
  private final Sessions sessions;
  private final @Nullable IssuerLogin issuer;
  private final Users all;
  private final AtomicReference<@Nullable Code> code = new AtomicReference<>();

  private record Code(String secret, long since) {}

  /**
   * @param library of an administrator
   * @param issuer whom to believe, too; null for none
   */
  public Logins(Library library, @Nullable IssuerSettings issuer) throws IOException {
    this.book = new AccountBook(Libraries.serviceFiles(library));
    this.passwords = new PasswordLogin(book);
    this.sessions = new Sessions(book);
    this.issuer =
        issuer == null
            ? null
            : new IssuerLogin(new Issuer(issuer), new IssuerAccounts(library, book));
    this.all = Users.firstOf(List.of(new CredentialUsers(book, passwords), sessions));
  }

  @Override
  public @Nullable Principal of(Request request) throws IOException {
    return all.of(request);
  }

  /** Logs the user of a browser in who knows a password. */
  public void logIn(Request request, Response response, String name, String password)
      throws IOException {
    SameOrigin.require(request);
    sessions.begin(request, response, passwords.user(request, name, password).name());
  }

  /** Whether an issuer of OpenID Connect vouches for users. */
  public boolean hasIssuer() {
    return issuer != null;
  }

  /**
   * Begins a login at the issuer.
   *
   * @param to where the user goes then
   * @return where to send the browser
   */
  public String toIssuer(Request request, Response response, String to) throws IOException {
    return required().begin(request, response, to);
  }

  /**
   * Logs in whom the issuer sends back.
   *
   * @return where the user wanted to go
   */
  public String fromIssuer(Request request, Response response) throws IOException {
    IssuerLogin.Arrival arrival = required().end(request, response);
    sessions.begin(request, response, arrival.account());
    return arrival.to();
  }

  private IssuerLogin required() throws LibraryException {
    if (issuer == null) {
      throw new LibraryException("OpenID Connect is not configured on this server");
    }
    return issuer;
  }

  /** Logs out. */
  public void logOut(Request request, Response response) throws IOException {
    SameOrigin.require(request);
    sessions.end(request, response);
  }

  /** Whether nobody could log in yet to make accounts. */
  public boolean lacksAdministrator() throws IOException {
    return book.accounts.get().all().stream().noneMatch(entry -> entry.account().administrator());
  }

  /** Makes a code that whoever runs the server can log in with, once and within an hour. */
  public String newCode() {
    String secret = Secrets.next();
    code.set(new Code(secret, System.nanoTime()));
    return secret;
  }

  /**
   * Logs in by a code, as the user who runs the server.
   *
   * @throws UnknownUserException if it is none, or was used
   */
  public void logInByCode(Request request, Response response, String secret) throws IOException {
    Code made = code.get();
    if (made == null
        || System.nanoTime() - made.since > CODE_NANOS
        || !MessageDigest.isEqual(Secrets.hash(secret), Secrets.hash(made.secret))
        || !code.compareAndSet(made, null)) {
      throw new UnknownUserException(
          "this link has expired or was already used: restart the server, or create an account"
              + " with 'intarsia user add NAME --administrator'");
    }
    sessions.begin(request, response, null);
  }
}
