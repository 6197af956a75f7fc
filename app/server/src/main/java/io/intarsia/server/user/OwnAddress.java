package io.intarsia.server.user;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * How a browser reaches this server, perhaps through a proxy. All addresses that the server gives
 * out are made here.
 */
public final class OwnAddress {
  private static final String PREFIX = "X-Forwarded-Prefix";
  private static final Pattern PATH = Pattern.compile("(/[A-Za-z0-9_~-][A-Za-z0-9._~-]*)+");

  /** The path below which the proxy of the request under way shows this server; "" for none. */
  private static final ScopedValue<String> BELOW = ScopedValue.newInstance();

  private OwnAddress() {}

  /** Has a handler know below which path a proxy shows this server. */
  public static Handler known(Handler handler) {
    return new Handler.Wrapper(handler) {
      @Override
      public boolean handle(Request request, Response response, Callback callback)
          throws Exception {
        return ScopedValue.where(BELOW, below(request))
            .call(() -> super.handle(request, response, callback));
      }
    };
  }

  private static String below(Request request) {
    String prefix = request.getHeaders().get(PREFIX);
    String path = prefix == null ? "" : prefix.replaceFirst("/+$", "");
    return PATH.matcher(path).matches() ? path : "";
  }

  /**
   * A path of this server as the client of the request under way has to write it.
   *
   * @param path begins with {@code /}
   */
  public static String path(String path) {
    return BELOW.orElse("") + path;
  }

  /** Whether the browser uses TLS. */
  static boolean isSecure(Request request) {
    return request.isSecure()
        || "https".equalsIgnoreCase(first(request, HttpHeader.X_FORWARDED_PROTO));
  }

  /** The address of a path here, for others to send the browser to. */
  public static String of(Request request, String path) {
    URI page = ownPage(request);
    return (page == null
            ? (isSecure(request) ? "https://" : "http://") + host(request)
            : page.getScheme() + "://" + page.getRawAuthority())
        + path(path);
  }

  /** The page here that led to a request: its address is right, whatever the proxy passes on. */
  private static @Nullable URI ownPage(Request request) {
    String page = request.getHeaders().get(HttpHeader.REFERER);
    if (page == null || !"same-origin".equals(request.getHeaders().get(SameOrigin.SITE))) {
      return null;
    }
    try {
      URI address = URI.create(page);
      return address.getRawAuthority() == null ? null : address;
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /** The name of this server, and its port if the proxy says it. */
  static String host(Request request) {
    String forwarded = first(request, HttpHeader.X_FORWARDED_HOST);
    String host = forwarded == null ? request.getHeaders().get(HttpHeader.HOST) : forwarded;
    return host == null ? String.valueOf(request.getHttpURI().getAuthority()) : host;
  }

  /** What the first of several proxies says. */
  private static @Nullable String first(Request request, HttpHeader header) {
    String value = request.getHeaders().get(header);
    return value == null ? null : value.split(",", 2)[0].strip();
  }

  /**
   * Where a request comes from, as text. A proxy on this machine says it; what others say of
   * themselves does not count. Empty for a program of this machine.
   */
  static String ofClient(Request request) {
    SocketAddress peer = request.getConnectionMetaData().getRemoteSocketAddress();
    InetAddress address = peer instanceof InetSocketAddress inet ? inet.getAddress() : null;
    if (address != null && !address.isLoopbackAddress()) {
      return address.getHostAddress();
    }
    String forwarded = request.getHeaders().get(HttpHeader.X_FORWARDED_FOR);
    return forwarded == null ? "" : forwarded.substring(forwarded.lastIndexOf(',') + 1).strip();
  }
}
