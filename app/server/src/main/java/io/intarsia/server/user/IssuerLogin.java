package io.intarsia.server.user;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.remote.account.UnknownUserException;
import io.intarsia.remote.user.Secrets;
import io.intarsia.server.issuer.Issuer;
import io.intarsia.server.issuer.IssuerUser;
import io.intarsia.server.issuer.LoginAttempt;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import org.eclipse.jetty.http.HttpCookie;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Fields;
import org.jspecify.annotations.Nullable;

/** Sends browsers to an issuer of OpenID Connect, and takes them back. Thread-safe. */
final class IssuerLogin {
  private static final String BACK = "/login/issuer/back";
  private static final Duration LIFE = Duration.ofMinutes(10);
  private static final int LONGEST_ADDRESS = 2000;

  private final Issuer issuer;
  private final IssuerAccounts accounts;

  IssuerLogin(Issuer issuer, IssuerAccounts accounts) {
    this.issuer = issuer;
    this.accounts = accounts;
  }

  /**
   * Begins a login.
   *
   * @param to where the user goes then
   * @return where to send the browser
   */
  String begin(Request request, Response response, String to) throws IOException {
    LoginAttempt attempt =
        new LoginAttempt(
            Secrets.next(),
            Secrets.next(),
            Secrets.next() + Secrets.next(),
            OwnAddress.of(request, BACK),
            to);
    String address = issuer.address(attempt);
    send(request, response, text(attempt), LIFE);
    return address;
  }

  /** What a login ended with: whose account it is, and where the user wanted to go. */
  record Arrival(String account, String to) {}

  /**
   * Takes a browser back.
   *
   * @throws UnknownUserException if it did not leave from here, or the issuer refused
   */
  Arrival end(Request request, Response response) throws IOException {
    Fields query = Request.extractQueryParameters(request);
    // else others could log a browser in as themselves, and read what its user does then
    LoginAttempt attempt = attempt(request);
    boolean isSame = attempt != null && attempt.state().equals(query.getValue("state"));
    String code = query.getValue("code");
    if (attempt == null || !isSame || code == null) {
      throw new UnknownUserException(
          query.getValue("error") == null
              ? "this sign-in has expired or was started in another browser: try again"
              : "the identity provider did not sign you in: " + query.getValue("error"));
    }
    send(request, response, "", Duration.ZERO);
    IssuerUser user = issuer.user(attempt, code);
    return new Arrival(accounts.account(user, issuer.host()), attempt.to());
  }

  /** The browser keeps its attempt itself, so that nobody can crowd it out. */
  private static String text(LoginAttempt attempt) {
    String to = attempt.to().length() > LONGEST_ADDRESS ? "/" : attempt.to();
    return String.join(
        ".",
        attempt.state(),
        attempt.nonce(),
        attempt.verifier(),
        encoded(attempt.back()),
        encoded(to));
  }

  private static String encoded(String address) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(address.getBytes(UTF_8));
  }

  private static @Nullable LoginAttempt attempt(Request request) {
    for (HttpCookie cookie : Request.getCookies(request)) {
      String[] parts = cookie.getValue().split("\\.", -1);
      if (cookie.getName().equals(cookie(request)) && parts.length == 5) {
        return new LoginAttempt(parts[0], parts[1], parts[2], decoded(parts[3]), decoded(parts[4]));
      }
    }
    return null;
  }

  private static String decoded(String base64) {
    try {
      return new String(Base64.getUrlDecoder().decode(base64), UTF_8);
    } catch (IllegalArgumentException e) {
      return "/"; // somebody changed it
    }
  }

  private static String cookie(Request request) {
    return "intarsia-issuer-" + Request.getLocalPort(request);
  }

  private static void send(Request request, Response response, String value, Duration life) {
    Response.putCookie(
        response,
        HttpCookie.build(cookie(request), value)
            .path(OwnAddress.path("/login"))
            .httpOnly(true)
            .sameSite(HttpCookie.SameSite.LAX)
            .secure(OwnAddress.isSecure(request))
            .maxAge(life.toSeconds())
            .build());
  }
}
