package io.intarsia.server.issuer;

import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.client.OutwardConnections;
import java.net.URI;

/**
 * An issuer of OpenID Connect, and how this server is known there.
 *
 * @param url with or without {@code /} at its end
 * @param client the id that the issuer gave to this server
 * @param secret that goes with it
 * @param outward connections to the issuer
 */
public record IssuerSettings(String url, String client, String secret, OutwardConnections outward) {

  /**
   * Refuses an address that others could read or change on the way.
   *
   * @throws LibraryException unless it is {@code https}, or on this machine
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
      // said below
    }
    throw new LibraryException("invalid issuer URL '" + address + "': it must start with https://");
  }
}
