package io.intarsia.server.page;

import io.intarsia.library.LocalServices;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.server.http.PathPattern;
import io.intarsia.server.http.RefusedException;
import io.intarsia.server.http.RequestGate;
import io.intarsia.server.http.RequestMethod;
import io.intarsia.server.job.Jobs;
import io.intarsia.server.upload.Uploads;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Dispatches to the given pages. Any other path is not found. */
public final class PageHandler extends Handler.Abstract {
  private static final Pattern VERSION_PAGE = Pattern.compile(".*/images/([\\w.-]+)/(\\d+)");

  /** The failures that other input, or another attempt, can avoid. */
  private static final Set<Failure.Kind> MISTAKES =
      Set.of(
          Failure.Kind.REFUSED,
          Failure.Kind.MISSING,
          Failure.Kind.MALFORMED,
          Failure.Kind.TOO_MANY);

  private final List<Page> pages;
  private final LocalServices library;
  private final DatabaseProbe database;
  private final RequestGate gate;
  private final Jobs jobs;
  private final Uploads uploads;

  /**
   * @param library with administrator permissions
   */
  public PageHandler(
      List<Page> pages, LocalServices library, RequestGate gate, Jobs jobs, Uploads uploads) {
    this.pages = pages;
    this.library = library;
    this.database = new DatabaseProbe(library.hosts());
    this.gate = gate;
    this.jobs = jobs;
    this.uploads = uploads;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    Form form = new Form();
    try {
      if (!Asset.send(request, response)) {
        run(request, response, form);
      }
      callback.succeeded();
    } catch (IOException | RuntimeException | Error e) {
      Failure failure = gate.failure(request, e);
      if (response.isCommitted()) {
        callback.failed(e);
      } else {
        response.reset();
        PageUrl publicPage =
            failure.kind() == Failure.Kind.MISSING
                ? PublishPage.publicPage(library, request)
                : null;
        if (failure.kind() == Failure.Kind.UNKNOWN_USER && isBrowser(request)) {
          String to = request.getHttpURI().getPathQuery();
          Visit.redirect(response, PageUrl.of("login").with("to", to));
        } else if (publicPage != null) {
          Visit.redirect(response, publicPage);
        } else {
          Matcher page = VERSION_PAGE.matcher(request.getHttpURI().getPath());
          String version = page.matches() ? page.group(1) + "@" + page.group(2) : "";
          Map<String, Object> values = Map.of("failure", failure, "version", version, "form", form);
          Visit.send(response, failure.kind().status(), "failure.jte", values);
        }
        callback.succeeded();
      }
    }
    return true;
  }

  /** Whether the client can be redirected to the login page. */
  private static boolean isBrowser(Request request) {
    return RequestMethod.of(request).equals("GET")
        && !request.getHeaders().contains(HttpHeader.AUTHORIZATION)
        && !request.getHttpURI().getPath().equals("/feed");
  }

  private void run(Request request, Response response, Form form) throws IOException {
    List<String> parts = PathPattern.parts(request);
    String method = RequestMethod.of(request);
    for (Page page : pages) {
      Map<String, String> pathParameters =
          method.equals(page.method()) ? page.path().match(parts) : null;
      if (pathParameters != null) {
        if (method.equals("POST")) {
          form.read(request); // first, so that even an expired login loses no input
        }
        database.requireReachable();
        gate.enter(
            request,
            false,
            (library, user) ->
                run(
                    page,
                    new Visit(
                        request, response, pathParameters, form, library, user, jobs, uploads)));
        return;
      }
    }
    throw RequestGate.nothingAt(request);
  }

  /** Runs a page's action. If it refuses a form, shows the form again. */
  private void run(Page page, Visit visit) throws IOException {
    try {
      page.action().run(visit);
    } catch (IOException e) {
      Page.Action again = page.again();
      if (again == null || !MISTAKES.contains(RefusedException.failure(e).kind())) {
        throw e;
      }
      visit.form().reject(gate.failure(visit.request(), e), visit.response());
      again.run(visit);
    }
  }
}
