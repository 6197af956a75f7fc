package io.intarsia.server.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.command.terminal.JsonOutput;
import io.intarsia.remote.account.UnknownUserException;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.remote.protocol.RepositoryName;
import io.intarsia.remote.user.Accounts;
import io.intarsia.server.http.RequestMethod;
import io.intarsia.server.user.ServerUrl;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Response;

/** The pull side of the OCI distribution specification: see docs/internals/formats/registry.md. */
final class RegistrySite implements Site {
  private static final Pattern ROUTE =
      Pattern.compile("(?<name>.+)/(tags/list|(?<kind>manifests|blobs)/(?<reference>.+))");
  private static final String API = "Docker-Distribution-API-Version";

  private final Architectures architectures = new Architectures();

  @Override
  public void answer(Download download) throws IOException {
    String path = String.join("/", download.path());
    String login = download.request().getHeaders().get("Authorization");
    download.response().getHeaders().put(API, "registry/2.0");
    if (path.equals("token")) {
      String token = login == null || download.isAnonymous() ? "anonymous" : token(login);
      download.response().getHeaders().put("Cache-Control", "no-store");
      download.sendJson(new Token(token));
    } else if (login == null) { // even if published: clients log in only after a challenge
      throw new UnknownUserException(
          "a token is required; request one from /v2/token (no login is needed)");
    } else if (path.isEmpty()) {
      download.send("{}", Download.JSON);
    } else if (path.equals("_catalog")) {
      sendCatalog(download);
    } else {
      route(download, ROUTE.matcher(path));
    }
  }

  private static void sendCatalog(Download download) throws IOException {
    if (download.user() == null) {
      throw new UnknownUserException("listing the repositories requires a login");
    }
    var names = download.publications().names(download.user()).stream().map(RepositoryName::of);
    List<String> page = Repository.page(download, "/v2/_catalog", names);
    download.sendJson(new Catalog(page));
  }

  private void route(Download download, Matcher route) throws IOException {
    var image = route.matches() ? download.find(RepositoryName.image(route.group("name"))) : null;
    if (image == null) {
      throw Download.missing();
    }
    Repository repository = new Repository(download, image, architectures);
    switch (route.group("kind")) {
      case "manifests" -> repository.sendManifest(route.group("reference"));
      case "blobs" -> repository.sendBlob(route.group("reference"));
      case null, default -> repository.sendTags(route.group("name"));
    }
  }

  /** Hands back the password, which has been verified, so that revoking it works at once. */
  private static String token(String login) throws UnknownUserException {
    if (login.regionMatches(true, 0, "Basic ", 0, 6)) {
      String pair = new String(Base64.getDecoder().decode(login.substring(6).strip()), UTF_8);
      if (pair.startsWith(Accounts.TOKEN_PREFIX, pair.indexOf(':') + 1)) {
        return pair.substring(pair.indexOf(':') + 1);
      }
    }
    throw new UnknownUserException("use a token as the password; see 'intarsia token --help'");
  }

  @Override
  public void fail(Response response, Failure failure) throws IOException {
    boolean isWrite = !RequestMethod.of(response.getRequest()).equals("GET");
    response.setStatus(isWrite ? 405 : failure.kind().status());
    var headers = response.getHeaders().put("Content-Type", Download.JSON).put(API, "registry/2.0");
    String realm = "realm=\"" + ServerUrl.of(response.getRequest(), "/v2/token") + '"';
    switch (response.getStatus()) {
      case 401 -> headers.put("WWW-Authenticate", "Bearer " + realm + ",service=\"intarsia\"");
      case 405 -> headers.put("Allow", "GET, HEAD");
      case 429, 503 -> headers.put("Retry-After", 1);
      default -> {}
    }
    String message = isWrite ? "this registry is read-only" : failure.message();
    String body = JsonOutput.line(new Problems(List.of(new Problem(code(response), message))));
    Content.Sink.write(response, true, UTF_8.encode(body));
  }

  /** Depends on the route alone, and so does not reveal whether an image exists. */
  private static String code(Response response) {
    Matcher route = ROUTE.matcher(response.getRequest().getHttpURI().getPath());
    String kind = route.matches() ? route.group("kind") : null;
    return switch (response.getStatus()) {
      case 400, 405 -> "UNSUPPORTED";
      case 401 -> "UNAUTHORIZED";
      case 403 -> "DENIED";
      case 404 -> (kind == null ? "NAME" : kind.equals("blobs") ? "BLOB" : "MANIFEST") + "_UNKNOWN";
      case 429 -> "TOOMANYREQUESTS";
      default -> "UNKNOWN";
    };
  }

  private record Token(String token) {}

  private record Catalog(List<String> repositories) {}

  private record Problems(List<Problem> errors) {}

  private record Problem(String code, String message) {}
}
