package io.intarsia.server.http;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.security.Passwords;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.protocol.Failure;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.RequestLog;
import org.eclipse.jetty.server.Response;

/**
 * The request log: time, user, method, path, status, response bytes, milliseconds, and the reason
 * for a failure. Query strings are omitted, because they may contain secrets.
 */
public record AccessLog(Consumer<String> lines) implements RequestLog {
  private static final String USER = AccessLog.class.getName() + ".user";
  private static final String FAILURE = AccessLog.class.getName() + ".failure";

  private static final String INTERMEDIATE = AccessLog.class.getName() + ".part";
  private static final String TOTALS = AccessLog.class.getName() + ".whole";

  static void setUser(Request request, Principal user) {
    request.setAttribute(USER, user.name());
  }

  /** The totals of a call that spans several requests. */
  private record Totals(long begunNanos, long bytes) {}

  /** Suppresses this request's line; the last request of the call is logged for all of them. */
  public static void markIntermediate(Request request) {
    request.setAttribute(INTERMEDIATE, true);
  }

  /**
   * Marks the last request of a call.
   *
   * @param begunNanos when the first request arrived
   * @param bytes the total of all responses
   */
  public static void markLast(Request request, long begunNanos, long bytes) {
    request.setAttribute(TOTALS, new Totals(begunNanos, bytes));
  }

  /** Records why a request or its call failed. */
  public static void setFailure(Request request, Failure failure) {
    request.setAttribute(FAILURE, failure.message());
  }

  @Override
  public void log(Request request, Response response) {
    if (request.getAttribute(INTERMEDIATE) != null) {
      return;
    }
    Object user = request.getAttribute(USER);
    Object failure = request.getAttribute(FAILURE);
    Totals totals =
        request.getAttribute(TOTALS) instanceof Totals recorded
            ? recorded
            : new Totals(request.getHeadersNanoTime(), Response.getContentBytesWritten(response));
    long nanos = System.nanoTime() - totals.begunNanos;
    if (DebugLog.isOn()) {
      DebugLog.event(
          "{} request: status {}, {} bytes after {}",
          HttpMethod.fromString(request.getMethod()),
          response.getStatus(),
          totals.bytes,
          DebugLog.since(totals.begunNanos));
    }
    lines.accept(
        String.join(
            " ",
            Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
            user == null ? "-" : user.toString(),
            request.getMethod(),
            Passwords.hidden(request.getHttpURI().getPath()),
            Integer.toString(response.getStatus()),
            totals.bytes + " B",
            TimeUnit.NANOSECONDS.toMillis(nanos)
                + " ms"
                + (failure == null ? "" : ": " + failure)));
  }
}
