package io.intarsia.remote.client;

import io.intarsia.bytes.security.Passwords;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.ssh.SshAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a server listens: a local Unix socket, an HTTP URL or the remote end of an SSH connection.
 *
 * @param socket the Unix socket; null for HTTP
 * @param tls whether the connection is encrypted
 * @param host a host name or IP address, without brackets; "localhost" for a socket
 * @param prefix the path prefix that a reverse proxy adds, such as "/images"; or ""
 * @param ssh the store to reach over SSH, or null
 */
public record ServerAddress(
    @Nullable Path socket,
    boolean tls,
    String host,
    int port,
    String prefix,
    @Nullable SshAddress ssh) {
  private static final String SOCKET = "unix:";
  private static final Pattern HTTP = Pattern.compile("(?i)(https?):/+(.*)");
  private static final int HTTPS_PORT = 443;
  private static final int HTTP_PORT = 80;
  private static final int MAX_PORT = 65_535;

  public ServerAddress(@Nullable Path socket, boolean tls, String host, int port, String prefix) {
    this(socket, tls, host, port, prefix, null);
  }

  /** Whether the server is reached over TCP, with a token and possibly through proxies. */
  public boolean isHttp() {
    return socket == null && ssh == null;
  }

  public static ServerAddress ofSocket(Path socket) {
    return new ServerAddress(socket.toAbsolutePath(), false, "localhost", HTTP_PORT, "");
  }

  /**
   * Parses {@code unix:PATH}, an {@link SshAddress} or {@code http[s]://HOST[:PORT][/PREFIX]}. A
   * single slash after the colon is accepted, because file paths collapse double slashes.
   *
   * @return null if the text has none of these schemes, such as a directory name
   * @throws LibraryException if it has such a scheme but is malformed
   */
  public static @Nullable ServerAddress parse(String text) throws LibraryException {
    if (text.startsWith(SOCKET)) {
      return ofSocket(Path.of(text.substring(SOCKET.length())));
    }
    SshAddress ssh = SshAddress.parse(text);
    if (ssh != null) {
      return new ServerAddress(null, false, "localhost", HTTP_PORT, "", ssh);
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
          || url.getPort() > MAX_PORT
          || url.getRawUserInfo() != null
          || url.getRawQuery() != null
          || url.getRawFragment() != null) {
        throw new LibraryException(invalidUrl(scheme, parts.group(2)));
      }
      int port = url.getPort() < 0 ? (tls ? HTTPS_PORT : HTTP_PORT) : url.getPort();
      return new ServerAddress(null, tls, host.replaceAll("[\\[\\]]", ""), port, prefix);
    } catch (URISyntaxException e) {
      throw new LibraryException(invalidUrl(scheme, parts.group(2)), e);
    }
  }

  /** Hides the login and the query, which may hold a token. */
  private static String invalidUrl(String scheme, String rest) {
    return "invalid server URL '"
        + Passwords.hidden(scheme + "://" + rest).replaceFirst("(?s)([?#]).+", "$1***")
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
    if (ssh != null) {
      return ssh.toString();
    }
    return socket == null ? (tls ? "https://" : "http://") + authority() + prefix : SOCKET + socket;
  }
}
