package io.intarsia.remote.client;

import io.intarsia.library.error.LibraryException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a server listens: a local Unix socket or an HTTP URL.
 *
 * @param socket the Unix socket; null for HTTP
 * @param tls whether the connection is encrypted
 * @param host a host name or IP address, without brackets; "localhost" for a socket
 * @param prefix the path prefix that a reverse proxy adds, such as "/images"; or ""
 */
public record ServerAddress(
    @Nullable Path socket, boolean tls, String host, int port, String prefix) {
  private static final String SOCKET = "unix:";
  private static final Pattern HTTP = Pattern.compile("(?i)(https?):/+(.*)");
  private static final int HTTPS_PORT = 443;
  private static final int HTTP_PORT = 80;
  private static final int LARGEST_PORT = 65_535;

  public static ServerAddress ofSocket(Path socket) {
    return new ServerAddress(socket.toAbsolutePath(), false, "localhost", HTTP_PORT, "");
  }

  /**
   * Parses {@code unix:PATH} or {@code http[s]://HOST[:PORT][/PREFIX]}. A single slash after the
   * colon is accepted, because file paths collapse double slashes.
   *
   * @return null if the text has none of these schemes, such as a directory name
   * @throws LibraryException if it has such a scheme but is malformed
   */
  public static @Nullable ServerAddress parse(String text) throws LibraryException {
    if (text.startsWith(SOCKET)) {
      return ofSocket(Path.of(text.substring(SOCKET.length())));
    }
    var parts = HTTP.matcher(text);
    if (!parts.matches()) {
      return null;
    }
    boolean tls = parts.group(1).toLowerCase(Locale.ROOT).equals("https");
    String scheme = tls ? "https" : "http";
    try {
      URI url = new URI(scheme + "://" + parts.group(2)).parseServerAuthority();
      String host = url.getHost();
      String prefix = url.getRawPath().replaceAll("/+$", "");
      if (host == null
          || url.getPort() > LARGEST_PORT
          || url.getRawUserInfo() != null
          || url.getRawQuery() != null
          || url.getRawFragment() != null) {
        throw new LibraryException(notAnAddress(scheme, text));
      }
      int port = url.getPort() < 0 ? (tls ? HTTPS_PORT : HTTP_PORT) : url.getPort();
      return new ServerAddress(null, tls, host.replaceAll("[\\[\\]]", ""), port, prefix);
    } catch (URISyntaxException e) {
      throw new LibraryException(notAnAddress(scheme, text), e);
    }
  }

  private static String notAnAddress(String scheme, String text) {
    return "invalid server URL '"
        + text
        + "': expected a URL such as "
        + scheme
        + "://images.example.org:8470";
  }

  /** The value of the Host header. */
  String authority() {
    String name = host.contains(":") ? "[" + host + "]" : host;
    return port == (tls ? HTTPS_PORT : HTTP_PORT) ? name : name + ":" + port;
  }

  /** The form that {@code --store} accepts. */
  @Override
  public String toString() {
    return socket == null ? (tls ? "https://" : "http://") + authority() + prefix : SOCKET + socket;
  }
}
