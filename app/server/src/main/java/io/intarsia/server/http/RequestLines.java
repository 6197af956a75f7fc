package io.intarsia.server.http;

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
 * Writes a line for each request that has ended: time, user, method, path, status, bytes of its
 * answer, milliseconds, and why it failed. Queries are left out, since they may hold codes.
 */
public final class RequestLines implements RequestLog {
  private static final String USER = RequestLines.class.getName() + ".user";
  private static final String FAILURE = RequestLines.class.getName() + ".failure";

  private static final String PART = RequestLines.class.getName() + ".part";
  private static final String WHOLE = RequestLines.class.getName() + ".whole";

  private final Consumer<String> lines;

  public RequestLines(Consumer<String> lines) {
    this.lines = lines;
  }

  static void isOf(Request request, Principal user) {
    request.setAttribute(USER, user.name());
  }

  /** What several requests were for. */
  private record Whole(long begunNanos, long bytes) {}

  /** Says that another request with the same path will have a line for both. */
  public static void isPart(Request request) {
    request.setAttribute(PART, true);
  }

  /**
   * Says that a request is the last of several.
   *
   * @param begunNanos when the first one came
   * @param bytes of all answers
   */
  public static void isLast(Request request, long begunNanos, long bytes) {
    request.setAttribute(WHOLE, new Whole(begunNanos, bytes));
  }

  /** Says why a request, or what it belongs to, has failed. */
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
            request.getHttpURI().getPath(),
            Integer.toString(response.getStatus()),
            whole.bytes + " B",
            TimeUnit.NANOSECONDS.toMillis(nanos)
                + " ms"
                + (failure == null ? "" : ": " + failure)));
  }
}
