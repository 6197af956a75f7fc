package io.intarsia.server.issuer;

import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.client.OutwardConnections;
import java.net.URI;

/**
 * An OpenID Connect provider and this server's client registration.
 *
 * @param url the issuer URL, with or without a trailing slash
 * @param client the client ID
 * @param secret the client secret
 * @param outward makes connections to the provider
 */
public record IssuerSettings(String url, String client, String secret, OutwardConnections outward) {

  /**
   * Rejects a URL whose traffic could be read or modified in transit.
   *
   * @throws LibraryException unless it is {@code https} or on the local host
   */
  static URI safe(String address) throws LibraryException {
    try {
      URI uri = URI.create(address);
      String host = String.valueOf(uri.getHost());
      boolean isHere = host.equals("localhost") || host.equals("127.0.0.1") || host.equals("[::1]");
      if (uri.getHost() != null
          && ("https".equals(uri.getScheme()) || ("http".equals(uri.getScheme()) && isHere))) {
        return uri;
      }
    } catch (IllegalArgumentException e) {
      // reported below
    }
    throw new LibraryException("invalid issuer URL '" + address + "': it must start with https://");
  }
}
