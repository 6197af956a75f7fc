package io.intarsia.remote.client;

import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.protocol.Compatibility;
import io.intarsia.remote.protocol.Protocol;
import io.intarsia.remote.protocol.RoundTrip;
import io.intarsia.remote.protocol.Wire;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The head of an HTTP response (RFC 9112).
 *
 * @param headers by lower-case name
 */
record ResponseHead(int status, Map<String, String> headers) {
  private static final int MAX_LINE = 1 << 14;
  private static final int MAX_LINES = 200;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int MAX_WAIT_SECONDS = 3600;

  static ResponseHead read(InputStream in, ServerAddress address) throws IOException {
    String[] status = firstLine(in, address).split(" ", 3);
    if (!status[0].startsWith("HTTP/1.") || status.length < 2 || !status[1].matches("\\d{3}")) {
      throw new LibraryException(
          "the service at " + address + " is not an Intarsia server" + otherScheme(address));
    }
    Map<String, String> headers = new HashMap<>();
    for (String line = line(in); !line.isEmpty(); line = line(in)) {
      int colon = line.indexOf(':');
      if (colon > 0 && headers.size() < MAX_LINES) {
        headers.put(
            line.substring(0, colon).toLowerCase(Locale.ROOT), line.substring(colon + 1).strip());
      }
    }
    return new ResponseHead(Integer.parseInt(status[1]), headers);
  }

  private static String firstLine(InputStream in, ServerAddress address) throws IOException {
    try {
      return line(in);
    } catch (EOFException | SocketException e) {
      throw TransientException.unreachable(
          address, "connection closed without a response" + otherScheme(address), e);
    }
  }

  private static String otherScheme(ServerAddress address) {
    return address.tls() || !address.isHttp() ? "" : "; try https://";
  }

  static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int b = in.read(); b != '\n'; b = in.read()) {
      if (b < 0 || line.length() > MAX_LINE) {
        throw new EOFException("the server closed the connection in the middle of its response");
      }
      line.append((char) b);
    }
    return line.toString().strip();
  }

  boolean isOfOlderVersion() {
    String protocol = headers.get(Protocol.VERSION_HEADER.toLowerCase(Locale.ROOT));
    return protocol != null && !protocol.equals(Integer.toString(Compatibility.VERSION));
  }

  /**
   * Checks that the response comes from an Intarsia server with a known protocol version.
   *
   * @throws LibraryException describing what responded instead
   */
  void requireIntarsia(ServerAddress address) throws LibraryException {
    String protocol = headers.get(Protocol.VERSION_HEADER.toLowerCase(Locale.ROOT));
    if (protocol != null) {
      Compatibility.requireServer(protocol, address.toString());
      return;
    }
    if (status == HttpURLConnection.HTTP_NOT_FOUND) {
      throw Compatibility.unknownPath(address.toString());
    }
    if (headers.getOrDefault("content-type", "").contains("json")) {
      return;
    }
    String location = headers.get("location");
    String code = " (HTTP " + status + ")";
    throw switch (status) {
      case TOO_MANY_REQUESTS, HttpURLConnection.HTTP_UNAVAILABLE ->
          TransientException.busy("the server at " + address + " is busy" + code, retryAfter());
      case HttpURLConnection.HTTP_BAD_GATEWAY ->
          TransientException.unreachable(
              address, "the server behind the proxy is not responding" + code, null);
      case HttpURLConnection.HTTP_GATEWAY_TIMEOUT ->
          TransientException.unreachable(
              address,
              "the proxy timed out waiting for the server"
                  + code
                  + "; its timeout may be too short (proxy_read_timeout in nginx)",
              null);
      case HttpURLConnection.HTTP_ENTITY_TOO_LARGE ->
          new LibraryException(
              "a proxy at "
                  + address
                  + " rejected the request as too large"
                  + code
                  + ": raise its limit to 8 MB (client_max_body_size in nginx)");
      case HttpURLConnection.HTTP_CLIENT_TIMEOUT ->
          new LibraryException(
              "a proxy at "
                  + address
                  + " timed out reading the request"
                  + code
                  + ": raise its timeout (client_body_timeout in nginx, RequestReadTimeout in"
                  + " Apache)");
      default ->
          new LibraryException(
              location == null
                  ? "the service at "
                      + address
                      + " is not an Intarsia server"
                      + code
                      + ": check the URL, and make sure that no proxy is denying access"
                  : address + " redirects to " + location + "; specify the server's final URL");
    };
  }

  /** The state of the resumable call; null if the header is absent. */
  RoundTrip.@Nullable State callState() {
    String state = headers.get(RoundTrip.HEADER.toLowerCase(Locale.ROOT));
    return Arrays.stream(RoundTrip.State.values())
        .filter(each -> each.name().equals(state))
        .findFirst()
        .orElse(null);
  }

  /** Whether the server understands compressed data messages. */
  boolean acceptsZstd() {
    return Wire.ZSTD.equals(headers.get(Wire.ACCEPTS_HEADER.toLowerCase(Locale.ROOT)));
  }

  boolean isBusy() {
    return status == TOO_MANY_REQUESTS || status == HttpURLConnection.HTTP_UNAVAILABLE;
  }

  /** The Retry-After value in seconds; 0 if it is absent or not a number. */
  int retryAfter() {
    String after = headers.getOrDefault("retry-after", "");
    return after.matches("\\d{1,9}") ? Math.min(MAX_WAIT_SECONDS, Integer.parseInt(after)) : 0;
  }

  boolean isChunked() {
    return headers.getOrDefault("transfer-encoding", "").equalsIgnoreCase("chunked");
  }

  /** The body's length; null if it ends when the connection closes. */
  @Nullable Long length() throws IOException {
    String length = headers.get("content-length");
    if (length == null) {
      return null;
    }
    if (!length.matches("\\d{1,18}")) {
      throw new IOException("invalid Content-Length '" + length + "' in the server's response");
    }
    return Long.parseLong(length);
  }

  /** Whether the connection can be reused. */
  boolean isKeepAlive() {
    return !headers.getOrDefault("connection", "").equalsIgnoreCase("close");
  }
}
