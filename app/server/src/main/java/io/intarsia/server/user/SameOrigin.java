package io.intarsia.server.user;

import io.intarsia.library.error.NotAllowedException;
import java.net.URI;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;

/**
 * Tells the server's own pages from others. A browser sends its cookie with requests of any page,
 * so that another page could have something changed in the name of the user.
 */
public final class SameOrigin {
  static final String SITE = "Sec-Fetch-Site";

  private SameOrigin() {}

  /**
   * Asked before a browser's request counts as the wish of its user.
   *
   * @throws NotAllowedException if it changes something, and does not come from a page of this
   *     server
   */
  public static void require(Request request) throws NotAllowedException {
    String method = request.getMethod();
    if (!method.equals("GET") && !method.equals("HEAD") && !isOwn(request)) {
      String origin = request.getHeaders().get(HttpHeader.ORIGIN);
      throw new NotAllowedException(
          "this request did not come from a page of this server"
              + (origin == null
                  ? ""
                  : ": its origin is "
                      + origin
                      + ", but its host is "
                      + OwnAddress.host(request)
                      + ". If the server is behind a proxy, the proxy must forward the Host header (in"
                      + " nginx: 'proxy_set_header Host $http_host;')"));
    }
  }

  /**
   * The same for passwords in a header: programs send them with no word on where they come from,
   * and browsers with one.
   *
   * @throws NotAllowedException as above
   */
  static void requireOfBrowsers(Request request) throws NotAllowedException {
    if (request.getHeaders().contains(SITE) || request.getHeaders().contains(HttpHeader.ORIGIN)) {
      require(request);
    }
  }

  private static boolean isOwn(Request request) {
    String site = request.getHeaders().get(SITE);
    if (site != null) {
      return site.equals("same-origin") || site.equals("none");
    }
    String origin = request.getHeaders().get(HttpHeader.ORIGIN);
    return origin != null && isOwn(origin, OwnAddress.host(request));
  }

  /**
   * Behind a proxy with TLS the scheme is another one, and many proxies pass on the name without
   * its port. Cookies do not tell ports apart either.
   */
  private static boolean isOwn(String origin, String host) {
    try {
      URI page = URI.create(origin);
      return host.equalsIgnoreCase(page.getRawAuthority()) || host.equalsIgnoreCase(page.getHost());
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
