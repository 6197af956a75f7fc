package io.intarsia.remote.download;

import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.client.OutboundConnections;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URL;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;

/** Sends the GET requests of one download, and follows their redirects. */
public final class WebClient {
  static final Duration READ_TIMEOUT = Duration.ofSeconds(60);

  private static final int MAX_REDIRECTS = 10;
  private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

  private final OutboundConnections network;
  private final Netrc netrc;
  private final Consumer<String> warnings;
  private boolean wasAnswered;

  public WebClient(Map<String, String> environment, Consumer<String> warnings) {
    this.network = new OutboundConnections(environment);
    this.netrc = new Netrc(environment);
    this.warnings = warnings;
  }

  /** Whether any server has responded so far. */
  boolean wasAnswered() {
    return wasAnswered;
  }

  void warn(String warning) {
    warnings.accept(warning);
  }

  void preferNextAddress() {
    network.preferNextAddress();
  }

  /** The first bytes of a public file, from one request: no redirect, login or retry. */
  public byte[] readOnce(WebAddress address, int maxBytes) throws IOException {
    try (Response response = send(address, Map.of("Cache-Control", "max-age=0"), false)) {
      return response.read(maxBytes);
    }
  }

  Response get(WebAddress address) throws IOException {
    return get(address, Map.of(), false);
  }

  /**
   * Returns the first response that is not a redirect.
   *
   * @param mayDowngrade whether https may redirect to http, because a checksum protects the body
   */
  Response get(WebAddress first, Map<String, String> headers, boolean mayDowngrade)
      throws IOException {
    WebAddress address = first;
    for (int i = 0; i <= MAX_REDIRECTS; i++) {
      Response response = send(address, headers, i > 0);
      String login = response.status() == 401 ? netrc.login(address) : null;
      if (login != null) {
        response.close();
        response = send(new WebAddress(address.uri(), login), headers, i > 0);
      }
      String location = response.header("Location");
      if (!REDIRECTS.contains(response.status()) || location.isEmpty()) {
        return response;
      }
      response.close();
      address = address.redirected(location, mayDowngrade);
    }
    throw new LibraryException(first + " redirects more than " + MAX_REDIRECTS + " times");
  }

  private Response send(WebAddress address, Map<String, String> headers, boolean isRedirected)
      throws IOException {
    URL url = address.uri().toURL();
    Map<String, String> all = new HashMap<>(headers);
    all.putAll(Map.of("User-Agent", "intarsia", "Accept", "*/*", "Accept-Encoding", "identity"));
    String authorization = address.authorization();
    if (authorization != null) {
      all.put("Authorization", authorization);
    }
    try {
      HttpURLConnection connection = network.get(url, all, READ_TIMEOUT);
      wasAnswered = true;
      return new Response(address, connection.getResponseCode(), connection, isRedirected);
    } catch (LibraryException e) {
      throw e; // a wrong setting
    } catch (IOException e) {
      String reason =
          switch (e) {
            case UnknownHostException _ -> "unknown host " + e.getMessage();
            case SocketTimeoutException _ -> "the server is not responding";
            default ->
                OutboundConnections.reason(url, e).replace(url.toString(), address.toString());
          };
      throw e instanceof SSLException && e.getCause() instanceof CertificateException
          ? RetryableException.badMirror("cannot download " + address + ": " + reason)
          : RetryableException.outage(address, reason);
    }
  }
}
