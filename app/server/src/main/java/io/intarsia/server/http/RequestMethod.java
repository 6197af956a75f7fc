package io.intarsia.server.http;

import org.eclipse.jetty.server.Request;

/** {@code HEAD} is handled as {@code GET}; Jetty omits the body. */
public final class RequestMethod {
  private RequestMethod() {}

  /** The method to route by. */
  public static String of(Request request) {
    return isHead(request) ? "GET" : request.getMethod();
  }

  /** Whether generating the body can be skipped. */
  public static boolean isHead(Request request) {
    return request.getMethod().equals("HEAD");
  }
}
