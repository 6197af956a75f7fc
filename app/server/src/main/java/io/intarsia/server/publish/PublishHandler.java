package io.intarsia.server.publish;

import io.intarsia.library.LocalServices;
import io.intarsia.library.publish.ModificationTimes;
import io.intarsia.library.publish.StoredPublications;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.account.TryLaterException;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.remote.user.Accounts;
import io.intarsia.server.http.Admission;
import io.intarsia.server.http.PathPattern;
import io.intarsia.server.http.RequestGate;
import io.intarsia.server.http.RequestMethod;
import io.intarsia.server.user.ServerUrl;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Authenticates and limits downloads, and dispatches them to a {@link Site}. */
public final class PublishHandler extends Handler.Abstract {
  private final Map<String, Site> sites =
      Map.of("files", new FileSite(), "vagrant", new VagrantSite(), "v2", new RegistrySite());
  private final Admission admission = new Admission(5000); // qemu-img reads in small ranges
  private final Semaphore anonymous = new Semaphore(128); // leaves most connections to users
  private final LocalServices library;
  private final RequestGate gate;
  private final ModificationTimes times;

  public PublishHandler(LocalServices library, RequestGate gate) {
    this.library = library;
    this.gate = gate;
    this.times = library.publishing().modificationTimes();
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws IOException {
    Site site = sites.get(request.getHttpURI().getPath().replaceFirst("^/([^/]*).*", "$1"));
    if (site == null) {
      return false;
    }
    try {
      answer(site, request, response);
    } catch (IOException | RuntimeException | Error e) {
      Failure failure = gate.failure(request, e);
      if (response.isCommitted()) {
        callback.failed(e); // aborts the connection, so that the file cannot look complete
        return true;
      }
      response.reset();
      if (failure.kind() == Failure.Kind.MISSING) {
        failure = Failure.of(Download.missing());
      } else if (failure.kind().status() == 409 || failure.kind().status() == 500) {
        failure = new Failure(Failure.Kind.INTERNAL, "cannot read the image"); // reveals no paths
      }
      response.getHeaders().put("Cache-Control", "no-store");
      site.fail(response, failure);
    }
    callback.succeeded();
    return true;
  }

  private void answer(Site site, Request request, Response response) throws IOException {
    List<String> path = PathPattern.parts(request);
    path.removeFirst();
    Principal user = isWithoutLogin(site, request) ? null : gate.optionalUser(request);
    if (!RequestMethod.of(request).equals("GET")) {
      throw Download.missing();
    } else if (user == null && !anonymous.tryAcquire()) {
      throw new TryLaterException("too many anonymous downloads: try again later");
    }
    // Caches must revalidate, because publications end and names are reused.
    boolean isPublic = user == null && path.stream().noneMatch(StoredPublications::isSecret);
    response.getHeaders().put("Cache-Control", isPublic ? "no-cache" : "private, no-cache");
    response.getHeaders().put("Vary", "Authorization, Cookie");
    response.getHeaders().put("X-Content-Type-Options", "nosniff");
    Principal client = user == null ? new Principal("@" + ServerUrl.ofClient(request)) : user;
    try (var _ = admission.enter(client)) {
      site.answer(new Download(request, response, path, user, library, times));
    } finally {
      if (user == null) {
        anonymous.release();
      }
    }
  }

  /**
   * Registry clients send the anonymous token, or an empty name and password. Vagrant sends its
   * token even if another service issued it.
   */
  private static boolean isWithoutLogin(Site site, Request request) {
    String login = String.valueOf(request.getHeaders().get("Authorization"));
    boolean isForeign = login.startsWith("Bearer ") && !login.contains(Accounts.TOKEN_PREFIX);
    return login.equals("Bearer anonymous")
        || login.equals("Basic Og==")
        || (isForeign && site instanceof VagrantSite);
  }
}
