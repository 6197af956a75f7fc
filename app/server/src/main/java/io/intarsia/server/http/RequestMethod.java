package io.intarsia.server.http;

import org.eclipse.jetty.server.Request;

/** {@code HEAD} gets the answer of {@code GET}; Jetty leaves out the body. */
public final class RequestMethod {
  private RequestMethod() {}

  /** The method that decides the answer. */
  public static String of(Request request) {
    return isHead(request) ? "GET" : request.getMethod();
  }

  /** Whether the work for a body can be saved. */
  public static boolean isHead(Request request) {
    return request.getMethod().equals("HEAD");
  }
}
