package io.intarsia.server.oidc;

import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.client.OutboundConnections;
import java.net.URI;

/**
 * An OpenID Connect provider and this server's client registration.
 *
 * @param url the issuer URL, with or without a trailing slash
 * @param client the client ID
 * @param secret the client secret
 * @param admission who may log in
 * @param outward makes connections to the provider
 */
public record OidcSettings(
    String url, String client, String secret, Admission admission, OutboundConnections outward) {

  /**
   * Rejects a URL whose traffic could be read or modified in transit.
   *
   * @throws LibraryException unless it is {@code https} or on the local host
   */
  static URI requireSecure(String url) throws LibraryException {
    try {
      URI uri = URI.create(url);
      String host = String.valueOf(uri.getHost());
      boolean isLoopback =
          host.equals("localhost") || host.equals("127.0.0.1") || host.equals("[::1]");
      if (uri.getHost() != null
          && ("https".equals(uri.getScheme()) || ("http".equals(uri.getScheme()) && isLoopback))) {
        return uri;
      }
    } catch (IllegalArgumentException e) {
      // reported below
    }
    throw new LibraryException("invalid issuer URL '" + url + "': it must start with https://");
  }
}
