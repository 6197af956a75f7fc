package io.intarsia.server.page;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.remote.user.AccountRules;
import io.intarsia.remote.user.Accounts;
import io.intarsia.server.http.RequestGate;
import io.intarsia.server.http.RequestMethod;
import io.intarsia.server.user.Logins;
import io.intarsia.server.user.ServerUrl;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Fields;
import org.jspecify.annotations.Nullable;

/**
 * The pages that need no authentication: {@code /login}, {@code /logout}, and the form for the
 * first account.
 */
public final class LoginPage extends Handler.Abstract {
  private final RequestGate gate;
  private final Logins logins;

  public LoginPage(RequestGate gate, Logins logins) {
    this.gate = gate;
    this.logins = logins;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    boolean isPost = request.getMethod().equals("POST");
    if (!isPost && !RequestMethod.of(request).equals("GET")) {
      return false;
    }
    try {
      switch (Request.getPathInContext(request)) {
        case "/login" -> {
          if (isPost) {
            logIn(request, response);
          } else {
            open(request, response);
          }
        }
        case "/login/account" ->
            gate.enter(
                request,
                false,
                (library, user) -> {
                  try (AccountService accounts = Accounts.of(library)) {
                    firstAccount(accounts, user, request, response);
                  }
                });
        case "/login/issuer" ->
            redirect(
                response,
                logins.beginOidcLogin(
                    request,
                    response,
                    localPath(Request.extractQueryParameters(request).getValue("to"))));
        case "/login/issuer/back" ->
            redirect(
                response, ServerUrl.path(localPath(logins.finishOidcLogin(request, response))));
        case "/logout" -> {
          if (isPost) {
            logins.logOut(request, response);
            redirect(response, ServerUrl.path("/login"));
          } else {
            show(response, new LoginForm(LoginForm.Kind.LOG_OUT, new Form(), "", "/", null));
          }
        }
        default -> {
          return false;
        }
      }
    } catch (IOException | RuntimeException e) {
      Failure failure = gate.failure(request, e);
      response.reset();
      Visit.send(response, failure.kind().status(), "failure.jte", Map.of("failure", failure));
    }
    callback.succeeded();
    return true;
  }

  private void open(Request request, Response response) throws IOException {
    Fields query = Request.extractQueryParameters(request);
    String code = query.getValue("code");
    if (code == null) {
      Form form = new Form();
      if (logins.lacksAdministrator()) {
        form.reject(
            "No administrator account exists yet. Open the link printed by 'intarsia serve'.");
      }
      show(response, page(form, localPath(query.getValue("to"))));
      return;
    }
    if (!RequestMethod.isHead(request)) { // a link checker must not use up the code
      logins.logInByCode(request, response, code);
    }
    redirect(response, ServerUrl.path(logins.lacksAdministrator() ? "/login/account" : "/"));
  }

  private LoginForm page(Form form, String to) {
    String issuer =
        logins.hasIdentityProvider()
            ? PageUrl.of("login", "issuer").with("to", to).toString()
            : null;
    return new LoginForm(LoginForm.Kind.LOG_IN, form, "", to, issuer);
  }

  private void logIn(Request request, Response response) throws IOException {
    Form form = new Form();
    form.read(request);
    String to = localPath(form.text("to"));
    try {
      form.at(
          "password",
          () -> logins.logIn(request, response, form.text("name"), form.password("password")));
      redirect(response, ServerUrl.path(to));
    } catch (LibraryException e) {
      form.reject(Failure.of(e), response);
      show(response, page(form, to));
    }
  }

  /** Offers an account to a user who logged in by link, and logs in with it. */
  private void firstAccount(
      AccountService accounts, Principal user, Request request, Response response)
      throws IOException {
    if (!user.administrator()) {
      redirect(response, ServerUrl.path("/"));
      return;
    }
    Form form = new Form();
    if (request.getMethod().equals("POST")) {
      form.read(request);
      String name = form.text("name");
      String password = form.password("password");
      try {
        form.at("password", () -> AccountRules.requirePassword(password));
        form.at("name", () -> accounts.addAccount(new Account(name, Set.of(), true), password));
        logins.logIn(request, response, name, password);
        redirect(response, ServerUrl.path("/"));
        return;
      } catch (LibraryException e) {
        form.reject(Failure.of(e), response);
      }
    }
    show(response, new LoginForm(LoginForm.Kind.FIRST_ACCOUNT, form, user.name(), "/", null));
  }

  /** Restricts a redirect to this server, because another site could imitate its pages. */
  static String localPath(@Nullable String to) {
    return to != null && to.matches("/([^/\\\\\\s\\p{Cntrl}][^\\\\\\s\\p{Cntrl}]*)?") ? to : "/";
  }

  private static void show(Response response, LoginForm page) throws IOException {
    int status = response.getStatus() == 0 ? HttpStatus.OK_200 : response.getStatus();
    Visit.send(response, status, "login.jte", Map.of("page", page));
  }

  private static void redirect(Response response, String to) {
    response.setStatus(HttpStatus.SEE_OTHER_303);
    response.getHeaders().put(HttpHeader.LOCATION, to).put(HttpHeader.CACHE_CONTROL, "no-store");
  }
}
