package io.intarsia.remote.client;

import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Outbound HTTP requests to other services. Every address of a host name is tried, and redirects
 * are not followed. The environment specifies the proxy and, in SSL_CERT_FILE, the trusted CAs.
 * Thread-safe.
 */
public final class OutboundConnections {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  static {
    // by default, Java disables Basic proxy authentication for HTTPS tunnels
    String refused = "jdk.http.auth.tunneling.disabledSchemes";
    System.setProperty(refused, System.getProperty(refused, ""));
    System.setProperty("sun.net.http.allowRestrictedHeaders", "true"); // for Host
  }

  /** Looks up the addresses of a host name. */
  @FunctionalInterface
  interface Resolver {
    InetAddress[] addresses(String host) throws UnknownHostException;
  }

  private final Map<String, String> environment;
  private final Trust trust;
  private final Resolver resolver;

  /** For each host name, the position of the address to try first. */
  private final Map<String, Integer> preferred = new ConcurrentHashMap<>();

  public OutboundConnections(Map<String, String> environment) {
    this(environment, InetAddress::getAllByName);
  }

  OutboundConnections(Map<String, String> environment, Resolver resolver) {
    this.environment = Map.copyOf(environment);
    String file = environment.getOrDefault("SSL_CERT_FILE", "");
    this.trust = new Trust(file.isEmpty() ? null : Path.of(file));
    this.resolver = resolver;
  }

  /** Sends a GET request and waits up to 10 s for the status. The caller disconnects. */
  public HttpURLConnection get(URL url, Map<String, String> headers) throws IOException {
    return send(url, headers, null, TIMEOUT);
  }

  /** Sends a GET request, with a timeout for the status and for each read of the body. */
  public HttpURLConnection get(URL url, Map<String, String> headers, Duration timeout)
      throws IOException {
    return send(url, headers, null, timeout);
  }

  /** Sends a POST request at most once, and waits up to 10 s for the status. */
  public HttpURLConnection post(URL url, Map<String, String> headers, byte[] body)
      throws IOException {
    return send(url, headers, body, TIMEOUT);
  }

  /** Connects and disconnects, with a TLS handshake for HTTPS, but sends no request. */
  public void connect(URL url) throws IOException {
    open(url, Map.of(), null, TIMEOUT, false).disconnect();
  }

  /** Makes later requests start with another address, after an unusable response from this one. */
  public void preferNextAddress() {
    preferred.replaceAll((_, position) -> position + 1);
  }

  private HttpURLConnection send(
      URL url, Map<String, String> headers, byte @Nullable [] body, Duration timeout)
      throws IOException {
    return open(url, headers, body, timeout, true);
  }

  private HttpURLConnection open(
      URL url,
      Map<String, String> headers,
      byte @Nullable [] body,
      Duration timeout,
      boolean sendsRequest)
      throws IOException {
    String server = url.getHost().replaceAll("[\\[\\]]", "");
    WebProxy proxy = WebProxy.of(environment, url.getProtocol().equals("https"), server);
    String host = proxy == null ? server : proxy.host();
    InetAddress[] addresses = resolver.addresses(host);
    int first = preferred.getOrDefault(host, 0);
    IOException failure = null;
    for (int i = 0; i < addresses.length; i++) {
      int position = (first + i) % addresses.length;
      preferred.put(host, position);
      InetAddress address = addresses[position];
      HttpURLConnection connection =
          proxy == null ? direct(url, address) : proxied(url, proxy, address);
      prepare(connection, headers, body, timeout);
      boolean isConnected = false;
      try {
        connection.connect();
        isConnected = true;
        if (sendsRequest) {
          exchange(connection, body);
        }
        return connection;
      } catch (IOException e) {
        DebugLog.event("an outbound request failed: {}", e);
        connection.disconnect();
        if (isConnected && (body != null || e instanceof SocketTimeoutException)) {
          preferred.put(host, position + 1);
          throw e;
        }
        // Prefer an error from a server that responded to one from an unreachable address.
        failure = failure == null || isConnected || e instanceof SSLException ? e : failure;
      }
    }
    throw failure == null ? new UnknownHostException(host) : failure;
  }

  /** HttpURLConnection itself would only ever connect to the first address of a name. */
  private HttpURLConnection direct(URL url, InetAddress address) throws IOException {
    if (url.getProtocol().equals("https")) {
      HttpsURLConnection connection = (HttpsURLConnection) url.openConnection();
      connection.setSSLSocketFactory(new FixedAddressSockets(tls(), address));
      return connection;
    }
    if (address.equals(resolver.addresses(url.getHost())[0])) {
      return (HttpURLConnection) url.openConnection();
    }
    int port = url.getPort() < 0 ? url.getDefaultPort() : url.getPort();
    String literal = address.getHostAddress();
    String host = address instanceof Inet6Address ? "[" + literal + "]" : literal;
    URL numeric = URI.create("http://" + host + ":" + port + url.getFile()).toURL();
    HttpURLConnection connection = (HttpURLConnection) numeric.openConnection(Proxy.NO_PROXY);
    connection.setRequestProperty("Host", url.getHost() + (url.getPort() < 0 ? "" : ":" + port));
    // Java drops the header if HTTP was used before this class was loaded. The request then names
    // the whole URL, which every server must accept (RFC 9112, section 3.2.2).
    return connection.getRequestProperty("Host") == null ? through(url, address, port) : connection;
  }

  private HttpURLConnection proxied(URL url, WebProxy proxy, InetAddress address)
      throws IOException {
    HttpURLConnection connection = through(url, address, proxy.port());
    if (proxy.login() != null) {
      connection.setAuthenticator(login(proxy.login()));
    }
    if (connection instanceof HttpsURLConnection secured) {
      secured.setSSLSocketFactory(tls());
    }
    return connection;
  }

  private static HttpURLConnection through(URL url, InetAddress address, int port)
      throws IOException {
    InetAddress unnamed = InetAddress.ofLiteral(address.getHostAddress());
    return (HttpURLConnection)
        url.openConnection(new Proxy(Proxy.Type.HTTP, new InetSocketAddress(unnamed, port)));
  }

  private static void prepare(
      HttpURLConnection connection,
      Map<String, String> headers,
      byte @Nullable [] body,
      Duration timeout) {
    connection.setConnectTimeout((int) TIMEOUT.toMillis());
    connection.setReadTimeout((int) timeout.toMillis());
    connection.setInstanceFollowRedirects(false);
    headers.forEach(connection::setRequestProperty);
    if (body != null) {
      connection.setDoOutput(true);
      // with a fixed length, Java does not silently resend the request
      connection.setFixedLengthStreamingMode(body.length);
    }
  }

  private static void exchange(HttpURLConnection connection, byte @Nullable [] body)
      throws IOException {
    if (body != null) {
      try (OutputStream out = connection.getOutputStream()) {
        out.write(body);
      }
    }
    if (connection.getResponseCode() < 0) {
      throw new ProtocolException("the response is not HTTP");
    }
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
