package io.intarsia.server.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.remote.account.UnknownUserException;
import io.intarsia.remote.protocol.Failure;
import io.intarsia.remote.protocol.RepositoryName;
import io.intarsia.remote.user.Accounts;
import io.intarsia.server.http.RequestMethod;
import io.intarsia.server.user.OwnAddress;
import java.io.IOException;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Response;
import tools.jackson.core.io.JsonStringEncoder;

/** The pull side of the OCI distribution specification: see docs/internals/formats/registry.md. */
final class RegistrySite implements Site {
  private static final Pattern ROUTE = Pattern.compile("(.+)/(?:tags/list|(manifests|blobs)/(.+))");
  private static final String API = "Docker-Distribution-API-Version";

  @Override
  public void answer(Download download) throws IOException {
    String path = String.join("/", download.path());
    String login = download.request().getHeaders().get("Authorization");
    download.response().getHeaders().put(API, "registry/2.0");
    if (path.equals("token")) {
      String token = login == null || download.isAnonymous() ? "anonymous" : token(login);
      download.response().getHeaders().put("Cache-Control", "no-store");
      download.send("{\"token\":\"" + token + "\"}", "application/json");
    } else if (login == null) { // even if published: clients log in only after a challenge
      throw new UnknownUserException("authentication required; /v2/token issues anonymous tokens");
    } else if (path.isEmpty()) {
      download.send("{}", "application/json");
    } else {
      Matcher route = ROUTE.matcher(path);
      var image = route.matches() ? download.find(RepositoryName.image(route.group(1))) : null;
      if (image == null) {
        throw Download.missing();
      } else if (route.group(2) == null) {
        new Repository(download, image).listTags(route.group(1));
      } else {
        new Repository(download, image).send(route.group(3), route.group(2).equals("manifests"));
      }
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
    var headers = response.getHeaders().put("Content-Type", "application/json");
    headers.put(API, "registry/2.0");
    String realm = "realm=\"" + OwnAddress.of(response.getRequest(), "/v2/token") + '"';
    switch (response.getStatus()) {
      case 401 -> headers.put("WWW-Authenticate", "Bearer " + realm + ",service=\"intarsia\"");
      case 405 -> headers.put("Allow", "GET, HEAD");
      case 429, 503 -> headers.put("Retry-After", 1);
      default -> {}
    }
    var body =
        new StringBuilder("{\"errors\":[{\"code\":\"" + code(response) + "\",\"message\":\"");
    String message =
        isWrite ? "this registry is read-only; use 'intarsia checkin'" : failure.message();
    JsonStringEncoder.getInstance().quoteAsString(message, body);
    Content.Sink.write(response, true, UTF_8.encode(body + "\"}]}"));
  }

  /** Depends on the route alone, and so does not reveal whether an image exists. */
  private static String code(Response response) {
    Matcher route = ROUTE.matcher(response.getRequest().getHttpURI().getPath());
    String kind = route.matches() ? route.group(2) : null;
    return switch (response.getStatus()) {
      case 400, 405 -> "UNSUPPORTED";
      case 401 -> "UNAUTHORIZED";
      case 403 -> "DENIED";
      case 404 -> (kind == null ? "NAME" : kind.equals("blobs") ? "BLOB" : "MANIFEST") + "_UNKNOWN";
      case 429 -> "TOOMANYREQUESTS";
      default -> "UNKNOWN";
    };
  }
}
