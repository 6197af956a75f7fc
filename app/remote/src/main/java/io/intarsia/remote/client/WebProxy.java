package io.intarsia.remote.client;

import io.intarsia.library.error.LibraryException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An outbound HTTP proxy, configured by the same environment variables as curl.
 *
 * @param login {@code NAME:PASSWORD} for the proxy, or null
 */
public record WebProxy(String host, int port, @Nullable String login) {
  private static final int DEFAULT_PORT = 1080;
  private static final List<String> HTTPS_VARIABLES =
      List.of("https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY");

  /** Upper-case HTTP_PROXY is ignored, because CGI sets it from the Proxy request header. */
  private static final List<String> HTTP_VARIABLES =
      List.of("http_proxy", "all_proxy", "ALL_PROXY");

  /**
   * Finds the proxy for a host.
   *
   * @param tls whether the connection will be encrypted
   * @return null for a direct connection, which is always used for the local host
   * @throws LibraryException if a variable holds an invalid proxy URL
   */
  static @Nullable WebProxy of(Map<String, String> environment, boolean tls, String host)
      throws LibraryException {
    for (String variable : tls ? HTTPS_VARIABLES : HTTP_VARIABLES) {
      String url = environment.getOrDefault(variable, "").strip();
      if (!url.isEmpty()) {
        String noProxy = environment.getOrDefault("no_proxy", "");
        boolean isDirect =
            isLocalHost(host)
                || matchesNoProxy(
                    host, noProxy.isEmpty() ? environment.getOrDefault("NO_PROXY", "") : noProxy);
        return isDirect ? null : parse(variable, url);
      }
    }
    return null;
  }

  private static WebProxy parse(String variable, String url) throws LibraryException {
    try {
      URI address = URI.create(url.contains("://") ? url : "http://" + url);
      String host = address.getHost();
      if (host != null && "http".equalsIgnoreCase(address.getScheme())) {
        String login = address.getRawUserInfo();
        return new WebProxy(
            host.replaceAll("[\\[\\]]", ""),
            address.getPort() < 0 ? DEFAULT_PORT : address.getPort(),
            login == null
                ? null
                : URLDecoder.decode(login.replace("+", "%2B"), StandardCharsets.UTF_8));
      }
    } catch (IllegalArgumentException e) {
      // reported below, without the password that the text may contain
    }
    throw new LibraryException(
        "invalid proxy URL in "
            + variable
            + ": expected a URL such as http://proxy.example.org:3128");
  }

  /** Whether a host is {@code localhost} or a loopback address, without brackets. */
  public static boolean isLocalHost(String host) {
    byte[] address = parseAddress(host);
    return host.equalsIgnoreCase("localhost")
        || (address != null && address.length == 4 && address[0] == 127)
        || host.equals("::1");
  }

  /** Whether a list matches a host by name, domain, IP address or network. */
  private static boolean matchesNoProxy(String host, String list) {
    String name = host.toLowerCase(Locale.ROOT);
    for (String each : list.toLowerCase(Locale.ROOT).split("[,\\s]+", -1)) {
      String domain = each.replaceAll("^\\.|\\.$", "");
      if (each.equals("*")
          || (!domain.isEmpty() && (name.equals(domain) || name.endsWith("." + domain)))
          || isInNetwork(name, each)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isInNetwork(String host, String network) {
    String[] parts = network.split("/", 2);
    byte[] hostAddress = parseAddress(host);
    byte[] networkAddress = parseAddress(parts[0].replaceAll("[\\[\\]]", ""));
    if (hostAddress == null
        || networkAddress == null
        || hostAddress.length != networkAddress.length) {
      return false;
    }
    int maxBits = 8 * networkAddress.length;
    int bits =
        parts.length == 1
            ? maxBits
            : parts[1].matches("\\d{1,3}") ? Integer.parseInt(parts[1]) : -1;
    if (bits < 0 || bits > maxBits) {
      return false;
    }
    int wholeBytes = bits / 8;
    int mask = 0xFF00 >> bits % 8;
    return Arrays.equals(hostAddress, 0, wholeBytes, networkAddress, 0, wholeBytes)
        && (bits % 8 == 0
            || ((hostAddress[wholeBytes] ^ networkAddress[wholeBytes]) & mask & 0xFF) == 0);
  }

  private static byte @Nullable [] parseAddress(String host) {
    try {
      return InetAddress.ofLiteral(host).getAddress();
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /** The Proxy-Authorization header, or "" without credentials. */
  String authorization() {
    return login == null
        ? ""
        : "\r\nProxy-Authorization: Basic "
            + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
  }

  /** Omits the password. */
  @Override
  public String toString() {
    return host + ":" + port;
  }
}
