package io.intarsia.server.http;

import io.intarsia.bytes.Passwords;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.protocol.Failure;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.RequestLog;
import org.eclipse.jetty.server.Response;

/**
 * The request log: time, user, method, path, status, response bytes, milliseconds, and the reason
 * for a failure. Query strings are omitted, because they may contain secrets.
 */
public record RequestLines(Consumer<String> lines) implements RequestLog {
  private static final String USER = RequestLines.class.getName() + ".user";
  private static final String FAILURE = RequestLines.class.getName() + ".failure";

  private static final String PART = RequestLines.class.getName() + ".part";
  private static final String WHOLE = RequestLines.class.getName() + ".whole";

  static void isOf(Request request, Principal user) {
    request.setAttribute(USER, user.name());
  }

  /** The totals of a call that spans several requests. */
  private record Whole(long begunNanos, long bytes) {}

  /** Suppresses this request's line; the last request of the call is logged for all of them. */
  public static void isPart(Request request) {
    request.setAttribute(PART, true);
  }

  /**
   * Marks the last request of a call.
   *
   * @param begunNanos when the first request arrived
   * @param bytes the total of all responses
   */
  public static void isLast(Request request, long begunNanos, long bytes) {
    request.setAttribute(WHOLE, new Whole(begunNanos, bytes));
  }

  /** Records why a request or its call failed. */
  public static void hasFailed(Request request, Failure failure) {
    request.setAttribute(FAILURE, failure.message());
  }

  @Override
  public void log(Request request, Response response) {
    if (request.getAttribute(PART) != null) {
      return;
    }
    Object user = request.getAttribute(USER);
    Object failure = request.getAttribute(FAILURE);
    Whole whole =
        request.getAttribute(WHOLE) instanceof Whole several
            ? several
            : new Whole(request.getHeadersNanoTime(), Response.getContentBytesWritten(response));
    long nanos = System.nanoTime() - whole.begunNanos;
    lines.accept(
        String.join(
            " ",
            Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
            user == null ? "-" : user.toString(),
            request.getMethod(),
            Passwords.hidden(request.getHttpURI().getPath()),
            Integer.toString(response.getStatus()),
            whole.bytes + " B",
            TimeUnit.NANOSECONDS.toMillis(nanos)
                + " ms"
                + (failure == null ? "" : ": " + failure)));
  }
}
