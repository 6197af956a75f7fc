package io.intarsia.remote.client;

import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URL;
import java.nio.file.Path;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * A server's outbound connections to other services. As for clients, the environment specifies the
 * proxy and, in SSL_CERT_FILE, the trusted CAs. Thread-safe.
 */
public final class OutwardConnections {
  private static final int TIMEOUT_MILLIS = 10_000;

  static {
    // by default, Java disables Basic proxy authentication for HTTPS tunnels
    String refused = "jdk.http.auth.tunneling.disabledSchemes";
    System.setProperty(refused, System.getProperty(refused, ""));
  }

  private final Map<String, String> environment;
  private final Trust trust;

  public OutwardConnections(Map<String, String> environment) {
    this.environment = Map.copyOf(environment);
    String file = environment.getOrDefault("SSL_CERT_FILE", "");
    this.trust = new Trust(file.isEmpty() ? null : Path.of(file));
  }

  /** Prepares a connection with a 10 s timeout that does not follow redirects. */
  public HttpURLConnection open(URL url) throws IOException {
    boolean tls = url.getProtocol().equals("https");
    WebProxy proxy = WebProxy.of(environment, tls, url.getHost().replaceAll("[\\[\\]]", ""));
    HttpURLConnection connection =
        (HttpURLConnection)
            (proxy == null
                ? url.openConnection()
                : url.openConnection(
                    new Proxy(Proxy.Type.HTTP, new InetSocketAddress(proxy.host(), proxy.port()))));
    if (proxy != null && proxy.login() != null) {
      connection.setAuthenticator(login(proxy.login()));
    }
    if (connection instanceof HttpsURLConnection secured) {
      secured.setSSLSocketFactory(tls());
    }
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    connection.setInstanceFollowRedirects(false);
    return connection;
  }

  /** A TLS socket factory with the same trusted CAs, for protocols other than HTTP. */
  public SSLSocketFactory tls() throws IOException {
    return trust.sockets();
  }

  private static Authenticator login(String login) {
    String[] parts = login.split(":", 2);
    return new Authenticator() {
      @Override
      protected @Nullable PasswordAuthentication getPasswordAuthentication() {
        return getRequestorType() == RequestorType.PROXY
            ? new PasswordAuthentication(
                parts[0], (parts.length == 1 ? "" : parts[1]).toCharArray())
            : null;
      }
    };
  }

  /** Explains a connection failure and how to fix it. */
  public static String reason(URL url, IOException e) {
    return e instanceof SSLException refused
        ? Trust.reason(url.getProtocol() + "://" + url.getAuthority(), refused)
        : String.valueOf(e.getMessage());
  }
}
